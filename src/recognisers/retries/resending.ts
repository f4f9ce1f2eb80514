/** Decides whether a library, or a retry in the project's code, repeats a write whose attempt has timed out. */
import { chainedCalls } from '../../link/ir/index.ts';
import { hasAutomaticIdempotencyKey, type CallRef, type OperationCallee, type Program } from '../../link/values/index.ts';
import type { Resending, ResendLookup } from '../deadlines/index.ts';
import { libraryRetry } from './nested/library-layer.ts';
import { retryAround } from './nested/retry-around.ts';
import { configuredAttempts } from './options/attempt-limit.ts';
import { hasOption } from './options/config.ts';
import { optionSites, retryConfigOf } from './options/site.ts';

export const resendingOf: ResendLookup = { byLibrary: resendingByLibrary, byProject: retryAround };

function resendingByLibrary(program: Program, write: CallRef, callee: OperationCallee): Resending | undefined {
  const retry = chainedRetry(program, write) ?? libraryRetry(program, write, callee);
  if (retry === undefined || hasAutomaticIdempotencyKey(program, write, callee)) return undefined;
  const { config, library, configuredAt } = retry;
  const { writes, answers, oneTimeoutUnless, attempts, unless } = config.facts;
  const hasOneTimeout = oneTimeoutUnless !== undefined && !hasOption(config, oneTimeoutUnless);
  if (writes !== undefined || answers !== undefined || hasOneTimeout) return undefined;
  if (attempts.defaultOnlyForReads && configuredAt === undefined) return undefined;
  const switches = [...attempts.paths, attempts.argument, attempts.disabledByFalse, attempts.list, unless];
  const canTurnOff = config.facts.asked !== 'implicit' || switches.some((one) => one !== undefined);
  const limit = configuredAttempts(config);
  if (limit.kind === 'finite')
    return limit.count !== undefined && limit.count <= 1 ? undefined : { library, attempts: limit.count, canTurnOff };
  // Unresolved options are no sign of retries in a library that makes none by default.
  const isOffByDefault = attempts.byDefault === (attempts.counts === 'retries' ? 0 : 1);
  return limit.kind === 'unknown' && isOffByDefault ? undefined : { library, canTurnOff };
}

/** `agent.post(url).retry(2)` */
function chainedRetry(program: Program, write: CallRef): ReturnType<typeof libraryRetry> {
  const site = chainedCalls(write.unit, write.call)
    .flatMap((call) => optionSites(program, { ...write, call }))
    .find(({ explicit }) => explicit);
  return site && { config: retryConfigOf(program, site), configuredAt: site.ref, library: site.callee.library.title };
}
