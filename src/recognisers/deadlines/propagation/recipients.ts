/** Decides whether a call can accept the signal or timeout that its enclosing function received, and whether it gets it. */
import type { Mentions } from '../../../link/dataflow/index.ts';
import { argumentIds, callsOnReceiver, isInCatchOrFinally } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts } from '../../../link/ir/index.ts';
import type { DeadlineHandOff } from '../../../link/program-facts.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { absent, argument, callees, libraryRef, type Callee, type CallRef, type Program } from '../../../link/values/index.ts';
import { isWaitedFor } from '../../../models/calls/index.ts';
import { hasOutgoing } from '../../../models/summaries/index.ts';
import { receivedDeadlines, type ReceivedDeadline } from '../advice/received-deadlines.ts';
import { callOutcome, perCallOutcome } from '../clients/call-outcome.ts';
import { deadlineFacts, isRemote, type FunctionCallee } from '../model/callees.ts';
import { clientOf } from '../model/client.ts';
import { applicableRows } from '../options/options.ts';
import { boundAround } from '../timers/bounds.ts';
import { isDeadlinePassedAsOption, isSignalInLiteral, reusesRemainingTime } from './placement.ts';

export interface Recipient {
  readonly call: CallEvent;
  /** `unproved`: the call has a limit or mentions the deadline, but the deadline was not shown to limit it. */
  readonly status: 'passed' | 'missing' | 'unproved';
  readonly library?: DeadlineHandOff['library'];
}

/** Whether the option or parameter that would take the deadline is already set. Undefined if the callee has none. */
type Slot = 'empty' | 'filled' | 'unknown' | undefined;

/** `mentions` tests whether an expression is derived from the received deadline. Undefined if the call does not need the deadline. */
export function recipientAt(program: Program, ref: CallRef, received: ReceivedDeadline, mentions: Mentions): Recipient | undefined {
  const { unit, call } = ref;
  // A call in `catch` or `finally` must still run after the deadline has passed.
  if (!isWaitedFor(ref) || isInCatchOrFinally(ref)) return undefined;
  const [callee, ...others] = callees(program, ref);
  if (callee === undefined || others.length > 0) return undefined;
  const slot = callee.is === 'function' ? parameterSlot(program, ref, callee, received) : optionSlot(program, ref, callee, received);
  const isInArguments = mentions.in(call.result);
  if (slot === undefined || (slot === 'unknown' && !isInArguments)) return undefined;

  const recipient = { call, ...(callee.is === 'operation' && { library: libraryRef(program, callee.library, unit.path, call.callee) }) };
  // `request(url).timeout(ms)`
  const isInChainedCall = callsOnReceiver(unit, call.result)
    .flatMap(argumentIds)
    .some((id) => mentions.in(id));
  const isAccepted =
    isInArguments && (isRemote(callee) ? isDeadlinePassedAsOption(program, ref, callee, received, mentions) : slot !== 'empty');
  if (isAccepted || isInChainedCall) return { ...recipient, status: reusesRemainingTime(ref, received) ? 'unproved' : 'passed' };
  const isMissing = isInArguments ? isSignalInLiteral(ref, received) : slot === 'empty';
  if (isMissing && boundAround(program, unit, call) === undefined) return { ...recipient, status: 'missing' };
  return { ...recipient, status: isBoundBy(program, ref, received, mentions) ? 'passed' : 'unproved' };
}

/** `pTimeout(fetch(url), ms)`, `setTimeout(() => controller.abort(), ms)`: the call's timeout is derived from the received one. */
function isBoundBy(program: Program, ref: CallRef, received: ReceivedDeadline, mentions: Mentions): boolean {
  const remote = callees(program, ref).find(isRemote);
  const bound = remote === undefined ? boundAround(program, ref.unit, ref.call) : callOutcome(program, ref, remote);
  if (bound?.kind === 'parameter') {
    const { unit, function: id, index } = bound.value;
    return unit === ref.unit && id === ref.call.function && index === received.parameter;
  }
  if (bound?.kind !== 'set') return false;
  const offset = bound.at?.path === ref.unit.path ? bound.at.start.offset : undefined;
  // Finds the timer or the bounding call, and tests whether it uses the received deadline.
  return ref.unit.facts.calls.some((call) => (call === bound.timer?.call || call.span[0] === offset) && mentions.in(call.result));
}

/** The signal or timeout option of a library call. */
function optionSlot(program: Program, ref: CallRef, callee: Callee, received: ReceivedDeadline): Slot {
  if (!isRemote(callee) || callee.operation.stream === true) return undefined;
  const client = clientOf(program, callee.on);
  const facts = deadlineFacts(callee.library, callee.operation) ?? client?.facts;
  const forms = received.kind === 'signal' ? ['abort-signal'] : ['abort-signal', 'duration', 'absolute'];
  const rows =
    facts === undefined ? [] : applicableRows(program, facts, { place: 'call', options: absent, call: ref, library: callee.library });
  if (!rows.some(({ form, ineffective }) => forms.includes(form) && ineffective === undefined)) return undefined;
  const outcome = received.kind === 'signal' ? perCallOutcome(program, ref, callee, client) : callOutcome(program, ref, callee);
  if (outcome.kind === 'absent') return 'empty';
  return outcome.kind === 'unknown' ? 'unknown' : 'filled';
}

const acceptedDeadlines = defineQuery((program: Program, facts: FunctionFacts, unit: FileUnit): readonly ReceivedDeadline[] =>
  receivedDeadlines(program, unit, facts),
);

/** The matching parameter of a project function that waits for a remote call. */
function parameterSlot(program: Program, ref: CallRef, { fn }: FunctionCallee, received: ReceivedDeadline): Slot {
  const facts = fn.unit.function(fn.function);
  if (facts === undefined || ref.call.arguments.some(({ spread }) => spread)) return undefined;
  const accepted = acceptedDeadlines(program, facts, fn.unit).find(
    ({ kind, member, hasDefault }) => kind === received.kind && !hasDefault && (kind === 'signal' || member === undefined),
  );
  if (accepted === undefined) return undefined;
  const awaitsRemoteCall = hasOutgoing(program, fn.unit, fn.function, ({ waited }) => waited);
  if (!awaitsRemoteCall) return undefined;
  const passed = argument(program, ref, accepted.parameter);
  if (passed === undefined || passed.is === 'undefined') return 'empty';
  if (accepted.member === undefined) return 'filled';
  const member = program.property(passed, accepted.member);
  return passed.is === 'object' && member.is === 'undefined' ? 'empty' : 'filled';
}
