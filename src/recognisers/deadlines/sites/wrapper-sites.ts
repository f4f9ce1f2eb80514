/** Builds the sites of calls to wrappers: project functions and constructors whose caller decides a timeout. */
import type { Deadline, DeadlineSite } from '../../../link/program-facts.ts';
import { calleeText, effectOf, type Callee, type CallRef, type Program } from '../../../link/values/index.ts';
import { functionsByCallers } from '../../../models/summaries/index.ts';
import { adviceAt, withoutEdit } from '../advice/advice.ts';
import { callTimingAt } from '../advice/call-timing.ts';
import { withNotes } from '../advice/preconditions.ts';
import type { ResendLookup } from '../advice/resent-writes.ts';
import { adjustForUncaughtCommands } from '../advice/uncaught-commands.ts';
import { wholeAttemptAdvice } from '../advice/whole-attempt.ts';
import { remedyForCaller, retriesRequest } from '../advice/wrapper-advice.ts';
import { deadlineFromUses } from '../clients/per-call-timeouts.ts';
import { deadlineOfBlockingUses, usesOfInstance, type ClientUse } from '../clients/uses.ts';
import { hasWorkerOptions } from '../clients/worker-connections.ts';
import { unknownIfIntentionalWait } from '../exemptions/long-waits.ts';
import { isRacedByCallers, racedByCallers } from '../exemptions/raced-by-callers.ts';
import { isUnawaitedTelemetry } from '../exemptions/unawaited-calls.ts';
import { isRemote, type FunctionCallee } from '../model/callees.ts';
import { clientCreatedAt } from '../model/client.ts';
import { defaultDeadline, toDeadline } from '../model/deadline.ts';
import { describeLibraryCall, filesOfCalls, relatedCalls, SITE_DEFAULTS } from '../model/site.ts';
import { urlEvidenceOf } from '../options/connection-url.ts';
import { commonCauseAt, hasCommonCause, mayHaveCommonCause } from '../wrappers/common-cause.ts';
import { absentIfNeverConfigured } from '../wrappers/configuration-setters.ts';
import { wrappedByConstructor } from '../wrappers/constructors.ts';
import { omittingCallers } from '../wrappers/omitted-options.ts';
import { wrappedCallsAt, type WrappedCall } from '../wrappers/wrapped-calls.ts';
import { withBlockingRead } from './blocking-reads.ts';
import { withCallsLeft } from './calls-left.ts';

const mayBelongOnInjectedClient: Deadline = { kind: 'unknown', reason: 'the timeout may belong on the injected client', seen: 'injected' };

/** `getJson(url, options)`, where `getJson` passes `options` on to `fetch`. */
export function wrapperSites(program: Program, ref: CallRef, callee: FunctionCallee, resendingOf: ResendLookup): readonly DeadlineSite[] {
  const wrapped = wrappedCallsAt(program, ref, callee.fn);
  const [first] = wrapped;
  const [site] = siteOfFirstWrapped(program, ref, wrapped, resendingOf);
  if (first === undefined || site === undefined) return [];
  if (site.deadline.kind !== 'none') return [site];
  if (isRemote(first.callee) && isRacedByCallers(program, ref)) return [{ ...site, deadline: racedByCallers }];
  return [mayHaveCommonCause(program, ref.unit, callee.fn, first) ? { ...site, deadline: mayBelongOnInjectedClient } : site];
}

/** `model.ask(text)`, where an interface has several implementations: the one with the weakest deadline decides. */
export function implementationSites(
  program: Program,
  ref: CallRef,
  candidates: readonly Callee[],
  resendingOf: ResendLookup,
): readonly DeadlineSite[] {
  if (candidates.length < 2 || !candidates.every((callee) => callee.is === 'function')) return [];
  const sites = candidates.flatMap((callee) => wrapperSites(program, ref, callee, resendingOf));
  const weakest = sites.find(({ deadline }) => deadline.kind === 'none') ?? sites.find(({ deadline }) => deadline.kind === 'unknown');
  return weakest === undefined ? sites.slice(0, 1) : [weakest];
}

/**
 * `load({ signal })`, where callers pass wrappers for `load`. A helper that runs any function, as in `task(item)`, cannot add a timeout,
 * so the call must already pass the argument that takes one.
 */
export function passedWrapperSites(program: Program, ref: CallRef, resendingOf: ResendLookup): readonly DeadlineSite[] {
  const passesOptions = ({ parameter }: WrappedCall): boolean => parameter !== undefined && parameter.index < ref.call.arguments.length;
  return (ref.call.arguments.length === 0 ? [] : functionsByCallers(program, ref))
    .filter((fn) => wrappedCallsAt(program, ref, fn).some(passesOptions))
    .flatMap((fn) => wrapperSites(program, ref, { is: 'function', fn }, resendingOf))
    .filter(({ deadline }) => deadline.kind === 'none')
    .slice(0, 1);
}

/** `new Repository(config)`, where the constructor creates a client from `config`. */
export function constructorSites(program: Program, ref: CallRef, resendingOf: ResendLookup): readonly DeadlineSite[] {
  return siteOfFirstWrapped(program, ref, wrappedByConstructor(program, ref), resendingOf);
}

function siteOfFirstWrapped(
  program: Program,
  caller: CallRef,
  all: readonly WrappedCall[],
  resendingOf: ResendLookup,
): readonly DeadlineSite[] {
  const [wrapped] = all;
  if (wrapped === undefined) return [];
  const { ref: inner, callee, facts } = wrapped;
  const outcome = absentIfNeverConfigured(program, inner, wrapped.outcome, caller);
  const deadline = unknownIfIntentionalWait(caller, toDeadline(outcome, facts));
  if (deadline.kind === 'none' && hasCommonCause(program, caller.unit, wrapped)) return [];
  const isRetried = isRemote(callee) && retriesRequest(program, all);
  const name = calleeText(caller.unit, caller.call);
  const remedy = remedyForCaller({ name, isRetried, passesSignal: outcome.kind === 'no-timer' }, wrapped, adviceAt(program, facts, inner));
  const uses = deadline.kind === 'none' && !isRemote(callee) ? usesOfInstance(program, caller.unit, inner) : [];
  const noted = withNotes(program, facts, inner, { ...remedy, ...callTimingAt(program, facts, inner) }, deadline, resendingOf, caller.unit);
  const site: DeadlineSite = {
    ...SITE_DEFAULTS,
    ...describeLibraryCall(program, caller, callee.library, inner),
    callee: name,
    subject: 'wrapper',
    deadline: instanceExemption(uses) ?? deadline,
    related: relatedCalls([inner], isRemote(callee) ? 'the remote call is made here' : 'the client is created here'),
    ...urlEvidenceOf(program, clientCreatedAt(inner, callee), deadline),
    ...(deadline.kind === 'none' &&
      isRemote(callee) &&
      isUnawaitedTelemetry(program, inner, callee, [caller]) && { unawaitedTelemetry: true }),
    uses: 1,
    remedy: adjustForUncaughtCommands(program, inner, facts, uses, noted),
    ...wholeAttemptAdvice(program, facts, inner, deadline),
    ...(hasWorkerOptions(program, { creation: inner, operation: callee.operation }) && { blocking: 'perhaps' }),
    ...(facts.whenOff !== undefined && { whenOff: facts.whenOff }),
    effect: effectOf(program, inner, callee),
  };
  return [withBlockingRead(program, withCallsLeft(program, site, uses), uses)];
}

/** Exempts the client that a factory creates for this caller, if each call on it blocks intentionally or has its own timeout. */
function instanceExemption(uses: readonly ClientUse[]): Deadline | undefined {
  if (uses.length === 0 || !uses.every(({ blocking, bounded }) => blocking || bounded)) return undefined;
  return deadlineOfBlockingUses(uses) ?? deadlineFromUses(uses);
}

/**
 * The single site that replaces those of many callers. It is either `new ApiClient()`, whose request never gets a timeout, or the
 * request in `(fetch) => fetch(url)`, to which callers cannot add one.
 */
export function commonCauseSites(program: Program, ref: CallRef, resendingOf: ResendLookup): readonly DeadlineSite[] {
  const cause = commonCauseAt(program, ref);
  if (cause === undefined) return [];
  const { ref: request, callee, facts, hasFixedOptions } = cause.wrapped;
  const isRequestItself = request.call === ref.call;
  // Such a call gets an ordinary call or client site instead.
  if (isRequestItself && !hasFixedOptions) return [];
  const remedy = { ...withoutEdit(adviceAt(program, facts, request)), ...callTimingAt(program, facts, request) };
  return [
    {
      ...SITE_DEFAULTS,
      ...describeLibraryCall(program, ref, callee.library, request),
      subject: isRequestItself ? 'call' : 'client',
      deadline: defaultDeadline(facts),
      related: [...(isRequestItself ? [] : relatedCalls([request], 'the request is made here')), ...omittingCallers(cause)],
      uses: cause.omitting.length,
      usedIn: filesOfCalls(cause.omitting),
      remedy: withNotes(program, facts, request, remedy, defaultDeadline(facts), resendingOf),
    },
  ];
}
