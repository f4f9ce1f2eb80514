/** What differs between the outcomes of two builds, as lines of text. */
import type { Finding, Hotspot } from '../../rules/shared/core/finding.ts';
import { difference } from '../compare/snapshot.ts';
import type { Outcome } from './outcome.ts';

export interface Pair {
  readonly before: Outcome;
  readonly after: Outcome;
}

/** Each internal fault (`!`), and each blocking finding and hotspot that is lost (`-`) or gained (`+`). */
export function changesOf(pair: Pair): readonly string[] {
  return [...pair.after.faults.map((fault) => `! ${fault}`), ...blockingChanges(pair), ...hotspotChanges(pair)];
}

/** A repository is named if it takes more than this many times the base's CPU time. A total would hide it. */
const SLOWER = 1.3;

/** Undefined unless the build is slower in a second run too, since one run can be disturbed. */
export async function slowdownOf(first: Pair, runAgain: () => Promise<Pair>): Promise<string | undefined> {
  if (!isSlower(first)) return undefined;
  const second = await runAgain();
  const times = ({ before, after }: Pair): string => `${before.cpuSeconds?.toFixed(1)} s → ${after.cpuSeconds?.toFixed(1)} s`;
  // A second run that gave no report does not clear the first.
  const isCleared = isTimed(second) && !isSlower(second);
  return isCleared ? undefined : `> slower by more than ${SLOWER}: ${times(first)}, then ${isTimed(second) ? times(second) : 'no report'}`;
}

function isTimed({ before, after }: Pair): boolean {
  return before.cpuSeconds !== undefined && after.cpuSeconds !== undefined;
}

function isSlower({ before, after }: Pair): boolean {
  return (after.cpuSeconds ?? 0) > SLOWER * (before.cpuSeconds ?? Infinity);
}

export function totalsOf(pairs: readonly Pair[], slower: number): readonly string[] {
  const sum = (amount: (pair: Pair) => number, among: readonly Pair[] = pairs): number => among.reduce((all, one) => all + amount(one), 0);
  const both = (amount: (outcome: Outcome) => number): string => `${sum((one) => amount(one.before))} → ${sum((one) => amount(one.after))}`;
  const changed = pairs.flatMap(blockingChanges);
  const lost = changed.filter((line) => line.startsWith('-')).length;
  const kinds = new Set(pairs.flatMap(({ before, after }) => [...before.hotspots, ...after.hotspots].map(({ source }) => source)));
  const timed = pairs.filter(isTimed);
  const [was, is] = [sum(({ before }) => before.cpuSeconds ?? 0, timed), sum(({ after }) => after.cpuSeconds ?? 0, timed)];
  return [
    `repositories: ${pairs.length}`,
    `internal faults and other causes of incomplete runs: ${both(({ faults }) => faults.length)}`,
    `blocking findings: ${both((outcome) => blocking(outcome).length)}, ${lost} lost and ${changed.length - lost} gained`,
    `hotspots: ${both(({ hotspots }) => hotspots.length)}`,
    ...[...kinds].sort().map((kind) => `  ${kind}: ${both(({ hotspots }) => hotspots.filter(({ source }) => source === kind).length)}`),
    `slower by more than ${SLOWER}: ${slower}`,
    `CPU time of check: ${was.toFixed(0)} s → ${is.toFixed(0)} s, ratio ${was > 0 ? (is / was).toFixed(2) : 'unknown'}`,
  ];
}

function blocking({ findings }: Outcome): readonly Finding[] {
  return findings.filter(({ severity, suppression }) => severity !== 'low' && suppression === undefined);
}

function blockingChanges({ before, after }: Pair): readonly string[] {
  const describe = (one: Finding): string => `${placeOf(one)} ${one.rule} ${one.messageId} ${one.fingerprint}`;
  return difference(blocking(before).map(describe), blocking(after).map(describe));
}

function hotspotChanges({ before, after }: Pair): readonly string[] {
  const describe = (one: Hotspot): string => `${placeOf(one)} hotspot ${one.source} ${one.fingerprint}`;
  return difference(before.hotspots.map(describe), after.hotspots.map(describe));
}

function placeOf({ location }: Finding | Hotspot): string {
  return `${location.path}:${location.start.line}:${location.start.column}`;
}
