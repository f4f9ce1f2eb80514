/** Pairs what an outcome listed in a file that is gone with the same code in another file. */
import { pair } from '../../src/baseline/index.ts';
import type { Review } from '../model/review.ts';
import { tokenOf, wordedIn, wordedTrace, type Listed, type Trace } from './listed.ts';

/** Maps each of today's traces to its earlier one. `paired` has those that stayed in their file. A copy of code that remains is new. */
export function inRenamedFiles(
  listed: Listed,
  traces: readonly Trace[],
  paired: ReadonlyMap<Trace, Trace>,
  review: Review,
  allPaths: readonly string[],
): ReadonlyMap<Trace, Trace> {
  const worded = wordedIn(review);
  const current = [...traces, ...worded.map(wordedTrace)];
  const accounted = new Set([...paired].flatMap(([[now], [then]]) => [now, then]));
  const today = new Set(current.map(([token]) => token));
  const before = new Set([...listed.open, ...listed.answered, ...listed.traces.map(([token]) => token)]);
  const gone = listed.traces.filter(([token]) => !accounted.has(token) && !today.has(token));
  const come = current.filter(([token]) => !accounted.has(token) && !before.has(token));
  let files: ReadonlySet<string> | undefined;
  const hasLostFile = ([, file]: Trace): boolean => !(files ??= fileTokens(review, worded, allPaths)).has(file);
  return pair(gone, come, [
    { keyOf: ([token, , edited, renamed]) => (renamed === token ? edited : edited + renamed), allows: hasLostFile },
  ]);
}

/** A trace hashes its path together with what listed it, so each file of today has a token for each of those. */
function fileTokens(
  { findings, guidelines }: Review,
  worded: readonly { readonly judge: string }[],
  paths: readonly string[],
): ReadonlySet<string> {
  const hotspots = guidelines.flatMap(({ items }) => items.flatMap((item) => item.hotspots ?? []));
  const judges = new Set([
    ...findings.map(({ rule }) => rule),
    ...hotspots.map(({ source }) => source),
    ...worded.map(({ judge }) => judge),
  ]);
  return new Set([...judges].flatMap((judge) => paths.map((path) => tokenOf(judge, path))));
}
