/** Checks that what the advice names exists in each major version of a package. */
import compare from 'semver/functions/compare.js';
import major from 'semver/functions/major.js';
import satisfies from 'semver/functions/satisfies.js';
import type { CatalogIndex } from '../../src/link/index.ts';
import { advisedNames, type Release } from './advised-names.ts';
import { isExcused } from './excused-names.ts';
import { missingNames } from './shipped-names.ts';

export interface Published {
  readonly newest: string;
  readonly versions: readonly string[];
  /** When each version was published, as an ISO date. */
  readonly dates?: Readonly<Record<string, string>> | undefined;
}

/** Majors that ended before this day are not worth an entry of their own, and some can no longer be installed. */
const OLDEST_CHECKED = '2018-01-01';

/** The last release of each major version, up to the newest. ioredis 3, which ended in 2017, is left out; a newest version never is. */
export function releasesToCheck({ newest, versions, dates }: Published): readonly string[] {
  const released = versions.filter((version) => satisfies(version, `<=${newest}`)).toSorted(compare);
  const lastOfEachMajor = [...new Map(released.map((version) => [major(version), version])).values()];
  return lastOfEachMajor.filter((version) => version === newest || (dates?.[version] ?? OLDEST_CHECKED) >= OLDEST_CHECKED);
}

/**
 * The names that the advice for this release has and the release lacks. Undefined if its advice names nothing.
 * `install` returns the folder whose node_modules has the release.
 */
export async function missingFromAdvice(
  catalog: CatalogIndex,
  release: Release,
  install: (release: Release) => Promise<string>,
): Promise<readonly string[] | undefined> {
  const advised = catalog.library(release.name, { version: release.version, from: 'lock' }).flatMap((entry) =>
    advisedNames(entry, release).map(({ names, onlyWith }) => ({
      names: names.filter((name) => !isExcused(entry.id, release.version, name)),
      onlyWith,
    })),
  );
  if (advised.length === 0) return undefined;
  const wanted = advised.flatMap(({ names, onlyWith = [] }) => [...names, ...onlyWith]);
  const missing = await missingNames(await install(release), release.name, wanted);
  const printed = advised.filter(({ onlyWith }) => onlyWith?.some((option) => !missing.has(option)) ?? true);
  return [...new Set(printed.flatMap(({ names }) => names))].filter((name) => missing.has(name));
}
