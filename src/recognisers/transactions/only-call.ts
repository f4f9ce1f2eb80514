/** The one remote call behind a statement of a transaction. The gates know it again by this when it moves into a helper. */
import { contains, enclosing, enclosingCallbackCalls, locate, type Span } from '../../link/ir/index.ts';
import type { LeavingCall } from '../../link/program-facts.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { arrayCallbackOf, callsRunNow } from '../../models/calls/index.ts';
import { arePathsTruncated, outgoingOfCall, type Outgoing } from '../../models/summaries/index.ts';
import { PROMISE_METHODS } from '../errors/index.ts';
import { runsOnlyOutsideTransaction } from './optional.ts';

/** Undefined if the statement makes other remote calls, or if it is unclear how often it makes this one. */
export function onlyCallOf(program: Program, transaction: CallRef, reached: Outgoing): LeavingCall['onlyCall'] {
  const { hops, ref } = reached;
  const repeaters = [...hops, ref].flatMap((step) => repeatersOf(program, step, transaction));
  const mayHideNewLoop = repeaters.length > 1 || repeaters.includes('callback');
  if (mayHideNewLoop || !isOnlyCall(program, reached)) return undefined;
  return { ...locate(ref.unit, ref.call.span), inLoop: repeaters.length > 0 };
}

/** A loop or an array method repeats a call. Any other function that takes a callback may. */
type Repeater = 'loop' | 'callback';

/** What may repeat a call within the transaction. */
function repeatersOf(program: Program, { unit, call }: CallRef, transaction: CallRef): readonly Repeater[] {
  const isAroundTransaction = (span: Span): boolean => unit === transaction.unit && contains(span, transaction.call.span);
  const found: Repeater[] = [];
  for (const at of [call, ...enclosingCallbackCalls(unit, call, 0)]) {
    if (isAroundTransaction(at.span)) break;
    const takesFunction = at.arguments.some(({ value: id }) => program.evaluate({ unit, id }).is === 'function');
    if (takesFunction && !PROMISE_METHODS.includes(unit.methodName(at))) found.push(arrayCallbackOf(unit, at) ? 'loop' : 'callback');
    for (const { region } of enclosing(unit, at)) if (region.kind === 'loop' && !isAroundTransaction(region.span)) found.push('loop');
  }
  return found;
}

/** Whether the helpers on the path to a remote call lead to no other, and to this one only once. */
function isOnlyCall(program: Program, { hops: [statement, ...inner], ref }: Outgoing): boolean {
  if (statement === undefined) return true;
  const leadsOut = (one: CallRef): boolean => outgoingOfCall(program, one, 'peers').length > 0;
  const isAlone = ({ unit, call }: CallRef): boolean =>
    !callsRunNow(unit, call.function).some(
      (other) => other !== call && !contains(other.span, call.span) && leadsOut({ unit, call: other }),
    );
  return (
    outgoingOfCall(program, statement, 'peers').length === 1 &&
    [...inner, ref].every(isAlone) &&
    !arePathsTruncated(program, statement, 'peers', runsOnlyOutsideTransaction)
  );
}
