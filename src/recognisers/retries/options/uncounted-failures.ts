/** Reads p-retry's `shouldConsumeRetry`. A failure for which it returns false is retried at once, and is not counted. */
import { versionSatisfies } from '../../../link/bind/index.ts';
import { factsOf } from '../../../link/callgraph/index.ts';
import { endsInReturnOrThrow } from '../../../link/ir/index.ts';
import type { RetryConstruct, Unknown } from '../../../link/program-facts.ts';
import { installedName } from '../../../link/values/index.ts';
import { hasThrowStatement } from '../attempts/failure-propagation.ts';
import { StatusEvaluator } from '../conditions/status-evaluator.ts';
import { alwaysReturnsTrue } from '../policy/retried-errors.ts';
import { hasOption, optionValues, type AttemptLimit, type RetryConfig } from './config.ts';
import { hookDelay } from './delay-functions.ts';
import type { FoundRetry } from './describe.ts';
import { limitFromSignal } from './stop-conditions.ts';

const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];

/** The facts of the retry that such an option overrides. */
export function withUncountedFailures(found: FoundRetry, retry: RetryConstruct): RetryConstruct {
  const { unit, library, config } = found;
  const { program, facts } = config;
  if (facts.countedIf === undefined || (retry.attempts.kind === 'finite' && retry.attempts.count === 1)) return retry;
  const { path, since } = facts.countedIf;
  if (optionValues(config, path).every((value) => alwaysReturnsTrue(program, value))) return retry;
  if (versionSatisfies(program.binder.packageVersion(unit.path, installedName(library) ?? library.id), `>=${since}`) === 'no') return retry;

  const unknown: Unknown = { kind: 'unknown', reason: `${path} may skip the count and the delay` };
  const isCertain = skipsTransientFailure(config, path);
  const timeLimit: AttemptLimit | undefined = hasOption(config, facts.elapsed) ? { kind: 'finite', by: 'time' } : limitFromSignal(found);
  const remedy = `Make \`${path}\` return \`true\`.`;
  return {
    ...retry,
    attempts: timeLimit ?? (isCertain ? { kind: 'endless' } : unknown),
    delay: isCertain && hookDelay(config) === undefined ? { kind: 'none', partly: true } : unknown,
    remedy: { ...retry.remedy, limit: remedy, backoff: remedy },
    backoffChanges: [],
  };
}

/** Some status is retried without being counted, and no hook can end the retry. */
function skipsTransientFailure(config: RetryConfig, countedIf: string): boolean {
  const { program, facts } = config;
  const answers = (path: string | undefined, status: number, wanted: boolean): boolean =>
    optionValues(config, path).every(
      (fn) =>
        fn.is === 'function' && endsInReturnOrThrow(factsOf(fn)?.body ?? []) && StatusEvaluator.ofPredicate(program, status, fn) === wanted,
    );
  const hookMayStop = optionValues(config, facts.delay.hook).some((hook) => hook.is !== 'function' || hasThrowStatement(hook));
  return !hookMayStop && TRANSIENT_STATUSES.some((status) => answers(countedIf, status, false) && answers(facts.predicate, status, true));
}
