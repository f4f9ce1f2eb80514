import { InputError } from '../../src/base/input-error.ts';
import type { Review } from '../model/review.ts';
import type { StoredReport } from './merged-review.ts';

const HOW_TO_DISTINGUISH =
  'If they are different repositories, give each its own `origin` remote or directory name and review it again, ' +
  'or change `repository.name` in one report.';

/** Two directories called `app` become `app (billing)` and `app (shop)`. A report that names no package could be of either. */
export function distinguishRepositories(reports: readonly StoredReport[]): readonly StoredReport[] {
  const repositories = reports.map(({ review }) => review.repository);
  return reports.map(({ file, review }) => {
    const { repository } = review;
    const packages = new Set(repositories.filter(({ name }) => name === repository.name).map((other) => other.package));
    if (packages.size === 1 || packages.has(undefined)) return { file, review };
    return { file, review: { ...review, repository: { ...repository, name: `${repository.name} (${repository.package ?? ''})` } } };
  });
}

/** Throws if two reports cover the same service or directory, whose risks would then count twice. */
export function rejectOverlap(reports: readonly StoredReport[]): void {
  for (const [index, { file, review }] of reports.entries()) {
    const earlier = reports.slice(0, index).find((other) => overlap(other.review, review));
    if (earlier === undefined) continue;
    const service = review.service ?? earlier.review.service;
    const subject = `${service === undefined ? '' : `service ${service} of `}repository ${review.repository.name}`;
    throw new InputError(`${earlier.file} and ${file} both cover ${subject}; pass only one of them. ${HOW_TO_DISTINGUISH}`);
  }
}

/** The directories that a review was limited to; none for a whole repository. */
export function reviewedPaths({ scope }: Review): readonly string[] {
  const paths = scope?.paths ?? [];
  return paths.some((path) => path === '' || path === '.') ? [] : paths;
}

function overlap(a: Review, b: Review): boolean {
  if (a.repository.name !== b.repository.name) return false;
  if (a.service !== undefined && b.service !== undefined && a.service !== b.service) return false;
  return coveredPrefixes(a).some((one) => coveredPrefixes(b).some((other) => one.startsWith(other) || other.startsWith(one)));
}

function coveredPrefixes(review: Review): readonly string[] {
  const paths = reviewedPaths(review);
  if (paths.length > 0) return paths.map((path) => `${path}/`);
  const directory = review.services.find(({ name }) => name === review.service)?.directory ?? '';
  return [directory === '' || directory === '.' ? '' : `${directory}/`];
}
