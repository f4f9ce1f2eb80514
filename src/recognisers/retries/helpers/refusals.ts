/** Does a helper retry only refusals, and which writes of its callback does its own transaction then roll back? */
import { callsWithin, isAwaitedOrChained, isInCatch } from '../../../link/ir/index.ts';
import type { RepeatedEffect, RetryConstruct } from '../../../link/program-facts.ts';
import type { CallRef, Frame, FunctionValue, Program } from '../../../link/values/index.ts';
import { parametersRunAt } from '../../../models/calls/index.ts';
import { runsInTransaction, transactionsOn } from '../../../models/side-effects/index.ts';
import { refusalFlag, type Effects } from '../effects/effects.ts';
import { pathsRetryOnlyRefusals } from '../effects/error-filters.ts';
import { mayFailAfter, mayRejectAfter } from '../effects/failure-visibility.ts';
import type { HelperPolicy } from './helper-policy.ts';

/** `frame` holds the arguments of one call. */
interface CalledHelper {
  readonly fn: FunctionValue;
  readonly helper: HelperPolicy;
  readonly frame: Frame | undefined;
}

export function refusalFacts(program: Program, called: CalledHelper, effects: Effects): Partial<RetryConstruct> {
  const { fn, helper, frame } = innermostHelper(program, called);
  const { paths } = helper;
  const flag = refusalFlag(
    effects,
    () => paths !== undefined && pathsRetryOnlyRefusals(program, { unit: paths.unit, frame }, paths.failurePaths),
  );
  if (flag.onlyRefusals === undefined) return {};
  const goesOn = mayFailAfterCallback(program, called);
  const runs = effects.runs.map(({ failsWithAttempt, ...run }): RepeatedEffect =>
    (failsWithAttempt === true && !goesOn) || isRolledBack(program, fn, run) ? { ...run, failsWithAttempt: true } : run,
  );
  return { ...flag, runs };
}

/** Matches `work().then(confirm)` and `await work(); await confirm()`, in the helper or in one that it delegates to. */
function mayFailAfterCallback(program: Program, { fn, helper: { delegate } }: Omit<CalledHelper, 'frame'>): boolean {
  const { unit } = fn;
  const calls = callsWithin(unit, fn.function);
  const goesOn = (ref: CallRef): boolean =>
    mayFailAfter(program, ref, new Set(calls), () => false) || mayRejectAfter(program, ref, ref.call.function !== fn.function);
  return (
    calls.some(
      (call) =>
        isAwaitedOrChained(call) && parametersRunAt(program, { unit, call }).length > 0 && !isInCatch(unit, call) && goesOn({ unit, call }),
    ) ||
    (delegate !== undefined && mayFailAfterCallback(program, { fn: delegate.callee, helper: delegate.inner }))
  );
}

function innermostHelper(program: Program, called: CalledHelper): CalledHelper {
  const { delegate } = called.helper;
  if (delegate === undefined) return called;
  const { ref, callee, inner } = delegate;
  return innermostHelper(program, { fn: callee, helper: inner, frame: program.frame(callee, { ...ref, frame: called.frame }) });
}

/** The write runs on a transaction that the helper opens. One on the pool commits by itself. */
function isRolledBack(program: Program, { unit, function: id }: FunctionValue, { effect, keyIn, location }: RepeatedEffect): boolean {
  const home = effect === 'write' && keyIn === 'row' ? program.unit(location.path) : undefined;
  const call = home?.facts.calls.find(({ span }) => span[0] === location.start.offset && span[1] === location.end.offset);
  if (home === undefined || call === undefined) return false;
  const write: CallRef = { unit: home, call };
  return callsWithin(unit, id)
    .flatMap((step) => transactionsOn(program, [{ unit, call: step }, write]))
    .some((open) => open.depth === 0 && runsInTransaction(program, write, open) === 'yes');
}
