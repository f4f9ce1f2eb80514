/** Pairs findings with the baseline's entries for files that remain, but have lost the code. Only today's sources are known. */
import type { Finding } from '../../rules/shared/core/finding.ts';
import { identityOf, moveKey, pair, stemOf, type Baseline, type BaselineEntry, type Identity, type Matches } from '../baseline/index.ts';
import type { CallEvent } from '../extract/file-facts.ts';
import { callTarget, moduleName, requestPathOf } from './call-target.ts';
import { destinationOf, hasLost, keepsScope } from './departures.ts';
import type { SourceFile } from './facts-cache.ts';
import { declarationAt } from './fingerprint.ts';
import { callsOf, openingOf, scopeAt, type FileAt } from './traits.ts';

/** Adds the moved findings to `matches`. Where two fit an entry equally, the first gets it. */
export function withMoves({ entries }: Baseline, matches: Matches, findings: readonly Finding[], fileAt: FileAt): Matches {
  const used = new Set(matches.values());
  const free = entries.filter((entry) => !used.has(entry));
  const open = new Map(findings.filter((one) => !matches.has(one) && !one.suppression).map((one) => [identityOf(one), one]));
  const departed = new Set<Identity>();
  const allows = (entry: Identity, current: Identity): boolean => {
    const [finding, origin, file] = [open.get(current), fileAt(entry.path), fileAt(current.path)];
    if (entry.path === current.path || finding === undefined || origin === undefined || file === undefined) return false;
    const twins = entries.filter((other) => isTwin(entry, other) && !departed.has(other));
    const hasMoved = isHandedOver(finding, origin, file) && hasLeft(entry, twins, finding, origin, file);
    if (hasMoved) departed.add(entry);
    return hasMoved;
  };
  const partners = pair<Identity>(free, [...open.keys()], [{ keyOf: moveKey, allows }]);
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

/** Whether the old file has given up the function around a finding, or only forwards to it. */
function isHandedOver({ traits, location: { path, start } }: Finding, origin: SourceFile, file: SourceFile): boolean {
  const name = declarationAt(file.facts, start.offset).split('.').at(-1) ?? '';
  // Unrelated code can read the same if it is outside any named function, as most clients are, or names no peer, as `fetch(url)` does.
  if (name === '') return imports(origin, path);
  const scope = scopeAt(file, start.offset);
  if (!keepsScope(origin, scope)) return traits?.generic !== true || imports(origin, path);
  // A function that stays and does not call the new one may have been fixed, in any way.
  const forwards = (call: CallEvent): boolean =>
    scopeAt(origin, call.span[0]) === scope && callTarget(origin, call).text.includes(`.${name}(`);
  return imports(origin, path) && origin.facts.calls.some(forwards);
}

function imports({ facts }: SourceFile, path: string): boolean {
  return facts.imports.some(({ specifier }) => specifier.includes('/') && moduleName(specifier) === stemOf(path));
}

/** The entry's file has fewer such calls than entries. A copy takes none away, even if the original was fixed. */
function hasLeft({ traits }: Identity, twins: readonly Identity[], finding: Finding, origin: SourceFile, file: SourceFile): boolean {
  if (traits === undefined || origin.facts.syntaxErrors.length > 0) return false;
  const call = callsOf(file, finding).at(-1);
  const { start, end } = finding.location;
  if (call === undefined) return hasLost(origin, traits.scope, file.text.slice(start.offset, end.offset));
  const [destination, opening] = [destinationOf(file, call), openingOf(file, call)];
  const isInScope = ({ span }: CallEvent): boolean => scopeAt(origin, span[0]) === traits.scope;
  // A fix may also have edited the address, or given its start to a client as the base URL.
  const endsAlike = (other: CallEvent): boolean => {
    const path = requestPathOf(origin, other);
    return path !== undefined && destination.endsWith(path);
  };
  const isAlike = (other: CallEvent): boolean =>
    destinationOf(origin, other) === destination || endsAlike(other) || (isInScope(other) && openingOf(origin, other) === opening);
  const remaining = origin.facts.calls.filter(isAlike);
  const twinsInScope = twins.filter((twin) => twin.traits?.scope === traits.scope);
  return remaining.length < twins.length && remaining.filter(isInScope).length < twinsInScope.length;
}
