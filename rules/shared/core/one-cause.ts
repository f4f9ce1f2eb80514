import type { Judgement } from './finding.ts';
import { labelled } from '../advice/message-parts.ts';
import type { Location, Related } from '../../../src/link/program-facts.ts';

/** For each rule, the rules that may yield to it from a different location, and so from another file. */
export const YIELDING_FROM_ELSEWHERE: Readonly<Partial<Record<string, readonly string[]>>> = {
  'no-homegrown-leader-election': ['require-fencing', 'require-lock-owner-check'],
  'no-ineffective-timeout': ['require-timeout'],
  'no-wall-clock-id': ['no-wall-clock-ordering'],
  'no-wall-clock-lease': ['no-wall-clock-id', 'no-wall-clock-ordering'],
  'require-lock-owner-check': ['require-fencing'],
  'require-lock-ttl': ['require-lock-ttl'],
};

/** A judgement yields only to a rule of its own group. */
const SHARING_CAUSES: readonly (readonly string[])[] = [
  ['no-homegrown-leader-election', 'require-fencing', 'require-lock-owner-check', 'require-lock-ttl'],
  ['no-ineffective-timeout', 'require-timeout'],
  ['no-wall-clock-id', 'no-wall-clock-lease', 'no-wall-clock-ordering'],
  ['no-early-ack', 'no-floating-publish', 'no-swallowed-remote-error'],
  ['no-dual-write', 'no-remote-call-in-transaction'],
  ['no-nested-retry', 'require-backoff', 'require-retry-limit'],
];

/** Whether the rule's finding may list no write at first, and take in that of `require-fencing` once the leader makes one. */
export function gainsWrites(rule: string): boolean {
  return rule === 'no-homegrown-leader-election';
}

/** The rules that must run for this one to have the same findings as when all run. */
export function rulesSharingCauses(rule: string): readonly string[] {
  return SHARING_CAUSES.find((group) => group.includes(rule)) ?? [rule];
}

/**
 * Reports each cause once. A judgement that yields to another rule's finding becomes a related note of that finding. A low finding
 * takes only other low ones, or it would hide them from the gate. Likewise, one in unused code takes none in code that runs.
 * The input is not modified, so the checklist items of both rules still fail.
 */
export function oneForEachCause<One extends Judgement>(judgements: readonly One[]): readonly One[] {
  const broken = oncePerLocation(judgements.filter(({ verdict }) => verdict === 'breaks'));
  const notes = new Map<Judgement, Judgement[]>();
  const merged = new Set<Judgement>();
  const byLocation = new Map(broken.map((judgement) => [keyOf(judgement.rule, judgement.location), judgement]));
  for (const judgement of broken) {
    const primary = primaryFor(judgement, byLocation);
    if (!primary || merged.has(primary)) continue;
    merged.add(judgement);
    notes.set(primary, [...(notes.get(primary) ?? []), judgement]);
  }
  return broken.filter((judgement) => !merged.has(judgement)).map((judgement) => withNotes(judgement, notes.get(judgement)));
}

/** A fault in code that several calls share, such as an options object, is reported once. It is low only if it is low for all. */
function oncePerLocation<One extends Judgement>(broken: readonly One[]): readonly One[] {
  const found = new Map<string, One>();
  for (const judgement of broken) {
    const { rule, location, messageId = '' } = judgement;
    const key = `${keyOf(rule, location)} ${String(location.end.offset)} ${messageId}`;
    const first = found.get(key) ?? judgement;
    const kept = first.severity === 'low' && judgement.severity !== 'low' ? judgement : first;
    found.set(key, first === judgement ? judgement : { ...kept, related: joined(first.related, judgement.related) });
  }
  return [...found.values()];
}

function joined(notes: readonly Related[], others: readonly Related[]): readonly Related[] {
  const known = new Set(notes.map(({ location }) => keyOf('', location)));
  return [...notes, ...others.filter(({ location }) => !known.has(keyOf('', location)))];
}

function primaryFor({ yieldsTo, severity, unused }: Judgement, byLocation: ReadonlyMap<string, Judgement>): Judgement | undefined {
  if (!yieldsTo) return undefined;
  const isWeaker = (primary: Judgement): boolean =>
    (primary.severity === 'low' && (severity !== 'low' || yieldsTo.onlyAboveLow === true)) || (primary.unused === true && !unused);
  return yieldsTo.rules
    .flatMap((rule) => yieldsTo.at.map((location) => byLocation.get(keyOf(rule, location))))
    .find((found) => found !== undefined && !isWeaker(found));
}

function withNotes<One extends Judgement>(judgement: One, notes: readonly Judgement[] = []): One {
  const related = notes.flatMap((note) => [{ location: note.location, ...labelled(note.rule, note) }, ...note.related]);
  return related.length === 0 ? judgement : { ...judgement, related: [...judgement.related, ...related] };
}

function keyOf(rule: string, { path, start }: Location): string {
  return `${rule} ${path} ${String(start.offset)}`;
}
