/** Recognises a write that its client or the project's own retry sends again once the advised timeout ends an attempt. */
import type { Advice, DeadlineFacts, RetryFacts } from '../../../catalog/schema.ts';
import type { Location } from '../../../link/program-facts.ts';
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
export interface ResendLookup {
  readonly byLibrary: (program: Program, write: CallRef, callee: OperationCallee) => Resending | undefined;
  /** The place of a retry in the project's code that repeats the write after an error. */
  readonly byProject: (program: Program, write: CallRef, callee: OperationCallee) => Location | undefined;
}

/** `ref` is a request or a client's construction. `calls` are `ref` and the requests on that client. */
export function resentWriteAt(
  program: Program,
  facts: DeadlineFacts,
  ref: CallRef,
  calls: readonly CallRef[],
  { byLibrary, byProject }: ResendLookup,
): Hazard | undefined {
  const advice = adviceAt(program, facts, ref);
  const retries = Object.values(libraryCalleeOf(program, ref)?.library.retries ?? {});
  const keepsLibraryRetries = limitsEachAttempt(facts, advice) && !retries.some((retry) => turnsOff(advice, retry));
  for (const call of calls) {
    const callee = libraryCalleeOf(program, call) ?? operationsByCallers(program, call)[0];
    if (callee?.operation.is !== 'remote-call') continue;
    const isUnsafe = (write: CallRef): boolean =>
      !isIdempotent(program, write, callee) && !hasStableKey(program, write, callee, call.call.span) && !sendsSqlRead(program, write);
    const writes = possibleWrites(program, call, callee);
    const resending = keepsLibraryRetries && writes.length > 0 ? byLibrary(program, call, callee) : undefined;
    if (resending !== undefined && writes.some(isUnsafe)) {
      const { library, attempts, canTurnOff } = resending;
      const name = `${library}${attempts === undefined ? '' : ` (${attempts} attempts in all)`}`;
      return hazardOfCall(canTurnOff ? 'no-resent-write' : 'no-forced-resend', call, ref, name);
    }
    for (const write of writes) {
      const retry = byProject(program, write, callee);
      if (retry !== undefined && isUnsafe(write)) return hazardOfCall('no-retried-write', call, ref, `${retry.path}:${retry.start.line}`);
    }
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
