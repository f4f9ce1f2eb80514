/** Takes one product from an earlier release to this build, and says what no longer works. */
import { writeFileSync } from 'node:fs';
import type { Review } from '../../checklist/index.ts';
import { complaintOf, reviewBy, scopeOf, type Build } from './build.ts';
import { RATED, reasonFor, savePage, writeRecord, type SavedPage } from './store.ts';

export interface Upgrade {
  readonly names: readonly string[];
  readonly entries: number;
  readonly losses: readonly string[];
  /** Entries that are kept, although what they answer is gone. */
  readonly kept: readonly string[];
}

export interface Builds {
  readonly earlier: Build;
  readonly current: Build;
  /** A path outside the product, for the saved answers. */
  readonly savedFile: string;
}

/** Undefined for a product with fewer than two services. Throws if the earlier release fails. It writes the product's record. */
export async function upgrade(builds: Builds): Promise<Upgrade | undefined> {
  const { earlier, current, savedFile } = builds;
  const first = await reviewBy(earlier);
  const services = first.services.filter(({ analysed }) => analysed);
  if (services.filter(({ kind }) => kind !== 'unassigned').length < 2) return undefined;

  const scopes = [undefined, ...services.map(({ name }) => name)];
  for (const scope of scopes) await writeRecord(earlier, first, scope);
  const before = await reviewBy(earlier);
  const pages = new Map<string | undefined, SavedPage>();
  for (const scope of scopes) pages.set(scope, await savePage(earlier, scope));

  const losses: string[] = [];
  for (const [scope, { text }] of pages) {
    writeFileSync(savedFile, text);
    const result = await current(['answer', '--import', savedFile]);
    if (result.code !== 0) losses.push(`the saved answers of ${scope ?? 'the repository'} are refused: ${complaintOf(result)}`);
  }

  const after = await reviewBy(current);
  const expected = new Map([
    ...(pages.get(undefined)?.hotspots ?? []).map((id) => [`hotspot ${id}`, 'applied'] as const),
    ...statesOf(before),
  ]);
  const found = statesOf(after);
  const changed = [...expected].filter(([key, state]) => found.get(key) !== state && found.get(key) !== 'applied');
  const isKept = ([key]: readonly [string, string]): boolean => ['orphaned', 'unneeded'].includes(found.get(key) ?? '');
  losses.push(
    ...changed.filter((entry) => !isKept(entry)).map(([key, state]) => `${key} was ${state}, and is ${found.get(key) ?? 'missing'}`),
    ...scopeLosses(after, undefined),
    ...newWarnings(after, [before]),
  );

  const owners = new Map(services.flatMap(({ name, aliases = [] }) => aliases.map((alias) => [alias, name] as const)));
  for (const { name } of services) owners.set(name, name);
  for (const [name, owner] of owners) losses.push(...(await nameLosses(builds, name, owner, [before, after])));
  return {
    names: [...owners.keys()],
    entries: expected.size + 3 * scopes.length,
    losses,
    kept: changed.filter(isKept).map(([key]) => key),
  };
}

/** `known` are the reviews whose warnings need no second mention. The earlier release is asked only about the others. */
async function nameLosses({ earlier, current }: Builds, name: string, owner: string, known: readonly Review[]): Promise<readonly string[]> {
  const result = await current(['review', '--format', 'json', ...scopeOf(name)]);
  if (result.code !== 0) return [`--service ${name} is refused: ${complaintOf(result)}`];
  const review = JSON.parse(result.stdout) as Review;
  const warnings = newWarnings(review, known).length === 0 ? [] : newWarnings(review, [...known, await reviewBy(earlier, name)]);
  return [...scopeLosses(review, owner), ...warnings].map((loss) => `--service ${name}: ${loss}`);
}

/** What the review did with each entry that counts in every scope. */
function statesOf(review: Review): ReadonlyMap<string, string> {
  const { answers = [], hotspotAnswers = [], triage = [], reviewerRisks = [], namedDependencies = [] } = review;
  const stateOf = ({ status = 'applied', stale }: { readonly status?: string; readonly stale?: boolean }): string =>
    stale === true && status === 'applied' ? 'stale' : status;
  return new Map([
    ...answers.map((one) => [`item ${one.item}`, stateOf(one)] as const),
    ...hotspotAnswers.flatMap((one) =>
      [one.fingerprint, ...(one.also ?? []), ...Object.values(one.recordedIds ?? {})].map((id) => [`hotspot ${id}`, stateOf(one)] as const),
    ),
    ...triage.map((one) => [`problem ${one.id}`, stateOf(one)] as const),
    ...reviewerRisks.map(({ id }) => [`risk ${id}`, 'applied'] as const),
    ...namedDependencies.map((one) => [`dependency ${one.name}`, stateOf(one)] as const),
  ]);
}

function scopeLosses({ guidelines, conclusion }: Review, service: string | undefined): readonly string[] {
  const reasonOf = (guideline: number): string | undefined => guidelines.find(({ number }) => number === guideline)?.rating?.why;
  const reasons = {
    'recorded rating': reasonOf(RATED.inRecord),
    'saved rating': reasonOf(RATED.onPage),
    outcome: conclusion?.meeting?.why,
  };
  return Object.entries(reasons).flatMap(([entry, why]) => (why === reasonFor(service) ? [] : `the ${entry} does not count`));
}

function newWarnings(review: Review, known: readonly Review[]): readonly string[] {
  const textsOf = ({ looked }: Review): readonly string[] => looked.warnings.map(({ path, message }) => `${path}: ${message}`);
  const seen = new Set(known.flatMap(textsOf));
  return textsOf(review).flatMap((text) => (seen.has(text) ? [] : `new warning: ${text}`));
}
