/** Pairs findings with the baseline's entries for files that have lost the code. Only today's sources are known. */
import type { Finding, Traits } from '../../rules/shared/core/finding.ts';
import {
  identityOf,
  pair,
  type Baseline,
  type BaselineEntry,
  type Exists,
  type Identity,
  type Matches,
  type Round,
} from '../baseline/index.ts';
import type { CallEvent } from '../extract/file-facts.ts';
import { callTarget } from './call-target.ts';
import type { SourceFile } from './facts-cache.ts';
import { destinationOf, hasLost, isFixedAddress, parserOf } from './follow-edits.ts';
import { syntaxWarning } from './input-warnings.ts';
import { callsOf, openingOf, scopeAt, targetOf, type FileAt } from './traits.ts';

/** Adds the moved findings to `matches`. Where two fit an entry equally, the first gets it. */
export function withMoves({ entries }: Baseline, matches: Matches, findings: readonly Finding[], fileAt: FileAt, exists: Exists): Matches {
  const emptyFiles = parserOf(() => '');
  const fileOrEmpty: FileAt = (path) => (exists(path) ? fileAt(path) : emptyFiles(path));
  const used = new Set(matches.values());
  const free = entries.filter((entry) => !used.has(entry));
  const open = new Map(findings.filter((one) => !matches.has(one) && !one.suppression).map((one) => [identityOf(one), one]));
  const departed = new Set<Identity>();
  const allows = (entry: Identity, current: Identity): boolean => {
    const finding = open.get(current);
    const twins = entries.filter((other) => isTwin(entry, other) && !departed.has(other));
    const hasMoved =
      finding !== undefined && entry.path !== current.path && hasLeft(entry, twins, finding, fileOrEmpty(entry.path), fileAt(current.path));
    if (hasMoved) departed.add(entry);
    return hasMoved;
  };
  const moved = (likeness: (traits: Traits) => readonly string[] | undefined): Round<Identity> => ({
    keyOf: ({ rule, traits }) => traits && likeness(traits)?.concat(rule).join('\n'),
    allows,
  });
  const partners = pair<Identity>(
    free,
    [...open.keys()],
    [
      moved(({ target, scope, code }) => [target, scope, code]),
      moved(({ target, code, generic }) => (generic ? undefined : [target, code])),
      moved(({ target, scope, generic }) => (generic ? undefined : [target, scope])),
      // A move can turn a local constant or client into an import, which changes the target.
      moved(({ scope, code }) => [scope, code]),
      moved(({ target, generic }) => (generic ? undefined : [target])),
    ],
  );
  const all = new Map<Finding, BaselineEntry>(matches);
  for (const [identity, finding] of open) {
    const entry = partners.get(identity);
    if (entry !== undefined) all.set(finding, entry);
  }
  return all;
}

function isTwin(entry: Identity, other: Identity): boolean {
  return other.path === entry.path && other.rule === entry.rule && other.traits?.target === entry.traits?.target;
}

/** The entry's file has fewer such calls than entries. A copy takes none away, even if the original was fixed. */
function hasLeft(
  { path, traits }: Identity,
  twins: readonly Identity[],
  finding: Finding,
  origin?: SourceFile,
  file?: SourceFile,
): boolean {
  if (traits === undefined || origin === undefined || file === undefined || syntaxWarning(path, origin.facts)) return false;
  const call = callsOf(file, finding).at(-1);
  const { start, end } = finding.location;
  if (call === undefined) return hasLost(origin, traits.scope, file.text.slice(start.offset, end.offset));
  const hasSameTarget = finding.traits?.target === traits.target;
  const { address } = callTarget(file, call);
  if (!hasSameTarget && isFixedAddress(address)) return false;
  const [destination, opening] = [destinationOf(file, call), openingOf(file, call)];
  const isAlike = (other: CallEvent): boolean =>
    destinationOf(origin, other) === destination ||
    (!hasSameTarget && (targetOf(origin, other) === traits.target || openingOf(origin, other) === opening));
  const remaining = origin.facts.calls.filter(isAlike).map(({ span }) => scopeAt(origin, span[0]));
  const inScope = (scopes: readonly (string | undefined)[]): number => scopes.filter((scope) => scope === traits.scope).length;
  return remaining.length < twins.length && inScope(remaining) < inScope(twins.map((twin) => twin.traits?.scope));
}
