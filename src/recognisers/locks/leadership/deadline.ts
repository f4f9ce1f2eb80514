/**
 * Does a leader stop by its own clock before its lease can expire?
 *
 *     const sentAt = performance.now();
 *     await lease.keepaliveOnce();
 *     deadline = sentAt + (TTL_MS * 2) / 3;
 *     …
 *     if (performance.now() < deadline) await act();
 */
import { callersOf } from '../../../link/callgraph/index.ts';
import { argumentIds, functionAndParents, isBefore, nodesIn } from '../../../link/ir/index.ts';
import type { CallEvent, CompareEvent, FileUnit, ValueId, WriteEvent } from '../../../link/ir/index.ts';
import type { LeaderLease } from '../../../link/program-facts.ts';
import { isNullish, previousCallInChain, projectCallees, type CallRef, type Frame } from '../../../link/values/index.ts';
import { dependsOnRequest, succeededBefore, type Statement } from './acknowledgement.ts';
import { checkActions, type DeadlineTest, type Election } from './checked-actions.ts';
import { callsAmong, codeOf, reachableNodes } from './leader-code.ts';
import { add, constantOf, GRANTED_TTL, ONE, readingsIn, sumOf, term, termOfField, termOfTarget } from './time-sums.ts';
import type { Sum, SumContext } from './time-sums.ts';

/** What the analysis needs to know about a lease, whichever service grants it. */
export interface LeaseTiming extends SumContext, Election {
  /** In milliseconds. Undefined if the server may grant less than the code asks for. */
  readonly requestedTtl: Sum | undefined;
  /** Whether the success of the call starts a new TTL for this very lease. */
  readonly isRenewal: (ref: CallRef) => boolean;
}

/** An assignment of the deadline. If a setter makes it, `at` is the call of that setter. */
interface Extension {
  readonly at: Statement;
  readonly value: Sum;
}

interface Deadline extends DeadlineTest {
  /** The term of the variable or field that renewals assign. */
  readonly stored: string;
  /** The time at which the test changes its result, in milliseconds. */
  readonly end: Sum;
  readonly extensions: readonly Extension[];
}

export function deadlineOf(timing: LeaseTiming): LeaderLease['deadline'] {
  const deadlines = unitsOfElection(timing).flatMap((unit) =>
    unit.index.comparisons.flatMap(({ event }) => deadlineTestedBy(timing, unit, event) ?? []),
  );
  if (deadlines.length === 0) return undefined;
  const flaws = deadlines.map((deadline) => flawOf(timing, deadline));
  const sound = deadlines.filter((_, index) => flaws[index] === undefined);
  const [reason] = flaws;
  return sound.length === 0 && reason !== undefined ? { kind: 'unknown', reason } : checkActions(timing, sound);
}

/** The file that creates the lease, and those whose functions it calls. */
function unitsOfElection({ program, creation: { unit } }: LeaseTiming): readonly FileUnit[] {
  const called = unit.facts.calls.flatMap((call) => projectCallees(program, { unit, call }));
  return [...new Set([unit, ...called.map((fn) => fn.unit)])];
}

/** A comparison of the current time with a time that the upkeep of a lease stores. */
function deadlineTestedBy(timing: LeaseTiming, unit: FileUnit, { operator, left, right, value }: CompareEvent): Deadline | undefined {
  if (!['<', '<=', '>', '>='].includes(operator)) return undefined;
  const difference = add(sumOf(timing, { unit, id: left }), sumOf(timing, { unit, id: right }), -1);
  const [now, ...otherReadings] = readingsIn(difference);
  if (now === undefined || otherReadings.length > 0) return undefined;
  const factor = difference.get(now) ?? 1;
  const end = add(term(now), difference, -1 / factor);
  const isClockOnLeft = factor > 0;
  for (const stored of [...end.keys()].filter((key) => typeof key === 'string')) {
    const extensions = extensionsOf(timing, unit, stored);
    if (!extensions.some(({ at }) => isPartOfUpkeep(timing, at))) continue;
    return { unit, value, now, resultBeforeDeadline: operator.startsWith('<') === isClockOnLeft, stored, end, extensions };
  }
  return undefined;
}

function isPartOfUpkeep({ program, isUpkeep }: LeaseTiming, at: Statement): boolean {
  const receiving = at.unit.passedTo(at.function)?.call;
  const block = receiving === undefined ? [] : [receiving, previousCallInChain(at.unit, receiving)].filter((call) => call !== undefined);
  return callsAmong(reachableNodes(program, [codeOf(at), { unit: at.unit, block }])).some(isUpkeep);
}

/** Every assignment of the stored time, except those that end the term, such as `deadline = 0`. */
function extensionsOf(timing: LeaseTiming, unit: FileUnit, stored: string): readonly Extension[] {
  return unit.facts.functions.flatMap(({ id, body }) =>
    nodesIn(body)
      .filter((node): node is WriteEvent => node.kind === 'write' && termOfTarget(unit, node.target) === stored)
      .flatMap((node) => candidatesOfMax(unit, node.value).flatMap((value) => extensionsBy(timing, { unit, function: id, node }, value)))
      .filter(({ value }) => (constantOf(value) ?? 1) > 0 && add(value, term(stored), -1).size > 0),
  );
}

/** `deadline = Math.max(deadline, next)` assigns either. */
function candidatesOfMax(unit: FileUnit, id: ValueId | undefined): readonly ValueId[] {
  if (id === undefined) return [];
  const call = unit.callOf(id);
  return call !== undefined && unit.callName(call) === 'max' ? argumentIds(call) : [id];
}

function extensionsBy(timing: LeaseTiming, at: Statement, id: ValueId): readonly Extension[] {
  const { program } = timing;
  if (isNullish(program.evaluate({ unit: at.unit, id }))) return [];
  const valueIn = (frame?: Frame): Sum => sumOf(timing, { unit: at.unit, id, frame });
  const callers = isPartOfUpkeep(timing, at) ? [] : callersOf(program, at, timing.creation.unit);
  if (callers.length === 0) return [{ at, value: valueIn() }];
  return callers.flatMap(({ unit, call }) =>
    projectCallees(program, { unit, call }).map((setter) => ({
      at: { unit, function: call.function, node: call },
      value: valueIn(program.frame(setter, { unit, call })),
    })),
  );
}

function flawOf(timing: LeaseTiming, deadline: Deadline): string | undefined {
  const readings = [deadline.now, ...deadline.extensions.flatMap(({ value }) => readingsIn(value))];
  if (readings.some(({ isMonotonic }) => !isMonotonic)) return 'the deadline uses the wall clock, which can be set back';
  if (startsOpen(timing, deadline)) return 'the deadline is open before the first renewal';
  return deadline.extensions.map((extension) => flawOfExtension(timing, deadline, extension)).find((flaw) => flaw !== undefined);
}

/** `let deadline = Infinity`. A declaration is no assignment, so it is not among the extensions. */
function startsOpen(timing: LeaseTiming, { unit, stored }: Deadline): boolean {
  const variable = unit.facts.bindings.find((_, binding) => termOfTarget(unit, { kind: 'binding', binding }) === stored);
  const fields = unit.facts.classes.flatMap((one) => one.fields).filter(({ name }) => termOfField(unit, name) === stored);
  const initialValues = [variable?.writes[0]?.value, ...fields.map(({ initialiser }) => initialiser)];
  return initialValues.some((id) => id !== undefined && (constantOf(sumOf(timing, { unit, id })) ?? 0) > 0);
}

function flawOfExtension(timing: LeaseTiming, { stored, end }: Deadline, { at, value }: Extension): string | undefined {
  const { unit } = at;
  const renewals = succeededBefore(at).filter((call) => dependsOnRequest(timing.program, { unit, call }, timing.isRenewal));
  if (renewals.length === 0) return 'the deadline may be extended without an acknowledged renewal of this lease';
  const [sentAt] = readingsIn(value);
  if (sentAt === undefined || !renewals.some((call) => runsBefore(sentAt.call, { unit, call })))
    return 'the deadline is not known to count from the time at which the renewal was sent';
  const extendedEnd = add(end, add(value, term(stored), -1), end.get(stored));
  const duration = add(extendedEnd, term(sentAt), -1);
  return isShorterThanTtl(timing, duration) ? undefined : 'the deadline is not known to be shorter than the granted TTL';
}

function runsBefore(first: CallEvent, { unit, call }: CallRef): boolean {
  const isInScope = unit.call(first.id) === first && functionAndParents(unit, call.function).some(({ id }) => id === first.function);
  return isInScope && isBefore(first, call);
}

/** Some margin must remain, and it may consist only of constants and a share of the TTL. */
function isShorterThanTtl({ requestedTtl }: LeaseTiming, duration: Sum): boolean {
  const ttl = duration.has(GRANTED_TTL) ? term(GRANTED_TTL) : requestedTtl;
  if (ttl === undefined) return false;
  const margin = [...add(ttl, duration, -1)];
  return margin.length > 0 && margin.every(([key, factor]) => factor > 0 && (key === ONE || ttl.has(key)));
}
