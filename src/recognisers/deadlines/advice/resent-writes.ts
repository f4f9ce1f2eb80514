/** Recognises a write that its own client sends again once the advised timeout ends an attempt. */
import type { Advice, DeadlineFacts, RetryFacts } from '../../../catalog/schema.ts';
import { lastSegment, libraryCalleeOf, type CallRef, type OperationCallee, type Program } from '../../../link/values/index.ts';
import { operationsByCallers } from '../../../models/summaries/index.ts';
import { hazardOfCall, type Hazard } from '../model/hazard.ts';
import { adviceAt } from './advice.ts';
import { hasStableKey, isIdempotent, possibleWrites, sendsSqlRead } from './request-effects.ts';

/** A library that repeats a write. `attempts` is absent if the count is unresolved or has no limit. */
export interface Resending {
  readonly library: string;
  readonly attempts?: number | undefined;
  /** The catalog knows a setting that stops these retries. */
  readonly canTurnOff: boolean;
}

/** Passed in, because retries are recognised on top of deadlines. */
export type ResendLookup = (program: Program, write: CallRef, callee: OperationCallee) => Resending | undefined;

/** `ref` is a request or a client's construction. `calls` are `ref` and the requests on that client. */
export function resentWriteAt(
  program: Program,
  facts: DeadlineFacts,
  ref: CallRef,
  calls: readonly CallRef[],
  resendingOf: ResendLookup,
): Hazard | undefined {
  const advice = adviceAt(program, facts, ref);
  const retries = Object.values(libraryCalleeOf(program, ref)?.library.retries ?? {});
  if (!limitsEachAttempt(facts, advice) || retries.some((retry) => turnsOff(advice, retry))) return undefined;
  for (const call of calls) {
    const callee = libraryCalleeOf(program, call) ?? operationsByCallers(program, call)[0];
    const resending = callee?.operation.is === 'remote-call' ? resendingOf(program, call, callee) : undefined;
    if (callee === undefined || resending === undefined) continue;
    const isSafe = (write: CallRef): boolean =>
      isIdempotent(program, write, callee) || hasStableKey(program, write, callee, call.call.span) || sendsSqlRead(program, write);
    if (possibleWrites(program, call, callee).every(isSafe)) continue;
    const { library, attempts, canTurnOff } = resending;
    return hazardOfCall(
      canTurnOff ? 'no-resent-write' : 'no-forced-resend',
      call,
      ref,
      `${library}${attempts === undefined ? '' : ` (${attempts} attempts in all)`}`,
    );
  }
  return undefined;
}

/** A race or a signal on the call also spans the retries. A replaced transport runs once for each attempt, whatever it contains. */
function limitsEachAttempt({ options, attempts }: DeadlineFacts, { fix, noSafeOption }: Advice): boolean {
  if (noSafeOption !== undefined || attempts === 1) return false;
  const words = (fix.match(/`[^`]+`/g) ?? []).join(' ').replaceAll('AbortSignal.timeout', 'signal').split(/\W+/);
  const advised = options.filter(
    ({ path, ineffective }) => ineffective === undefined && (path === '' || words.includes(lastSegment(path))),
  );
  return advised.some(({ form }) => form === 'function') || (advised.length > 0 && advised.every(({ coverage }) => coverage !== 'call'));
}

function turnsOff({ fix, notes = [] }: Advice, { attempts, unless }: RetryFacts): boolean {
  const text = [fix, ...notes.filter(({ inFix }) => inFix).map((note) => note.text)].join(' ');
  const settings: readonly string[] = text.match(/\w+: \w+/g) ?? [];
  const sets = (path: string | undefined, value: unknown): boolean =>
    path !== undefined && settings.includes(`${lastSegment(path)}: ${String(value)}`);
  return (
    attempts.paths.some((path) => sets(path, attempts.counts === 'retries' ? 0 : 1)) ||
    sets(attempts.disabledByFalse, false) ||
    sets(unless?.path, unless?.equals)
  );
}
