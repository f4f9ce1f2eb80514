/** Lists the reasons not to report a client that sets no timeout. */
import type { DeadlineFacts } from '../../../catalog/schema.ts';
import type { Deadline } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { deadlineFromUses } from '../clients/per-call-timeouts.ts';
import { expandAdopter, type ClientUse } from '../clients/uses.ts';
import type { Client } from '../model/client.ts';
import { areMethodsReplaced, fileSetsSessionTimeout, isTimeoutAddedToOptions, setIndirectly } from '../options/indirect-options.ts';
import { readsTimeoutFromSettings } from '../wrappers/configuration-setters.ts';
import { withCallerTimeouts } from '../wrappers/judged-at-callers.ts';
import { isDevelopmentSubstitute } from './development-clients.ts';
import { mayLimitProxiedRequest, mayProxyStream } from './proxies.ts';
import { isRacedByCallers, racedByCallers } from './raced-by-callers.ts';
import { givenUnlistedOption, hasUnlistedOption } from './unlisted-options.ts';
import { isUnusedFallback, unreachedByCallers } from './unreached-calls.ts';
import { mayHaveUntracedCalls, partlyTraced } from './untraced-calls.ts';
import { sendsNoRequests } from './unused-clients.ts';
import { hasPingWatchdog } from './watchdogs.ts';

/** The deadline to record instead of `none`, or undefined if the client should be reported. The first match wins. */
export function clientExemption(program: Program, client: Client, facts: DeadlineFacts, uses: readonly ClientUse[]): Deadline | undefined {
  const { creation } = client;
  if (isUnusedFallback(program, creation)) return unreachedByCallers;
  if (isTimeoutAddedToOptions(program, creation, facts)) return setIndirectly;
  if (client.value.library.category === 'database' && fileSetsSessionTimeout(creation.unit)) return setIndirectly;
  if (areMethodsReplaced(creation, uses) || readsTimeoutFromSettings(program, client)) return setIndirectly;
  if (mayLimitProxiedRequest(program, client)) return givenUnlistedOption;
  if (mayProxyStream(program, client)) return { kind: 'unknown', reason: 'it may forward a stream' };
  if (hasPingWatchdog(program, creation)) return { kind: 'unknown', reason: 'a watchdog cuts its connection when a ping is late' };
  if (isDevelopmentSubstitute(program, client, uses))
    return { kind: 'unknown', reason: "it replaces another client on a developer's machine" };
  if (sendsNoRequests(program, client)) return { kind: 'unknown', reason: 'no request on this client was found', seen: 'importer-exempts' };
  const requests = uses.flatMap((use) => expandAdopter(program, use));
  const byUses = exemptionByUses(program, requests);
  if (byUses?.kind === 'set' && mayHaveUntracedCalls(program, client, requests)) return partlyTraced;
  return byUses ?? (hasUnlistedOption(program, creation, facts, requests) ? givenUnlistedOption : undefined);
}

/** The client needs no timeout if every use has one, either itself or through its callers. */
function exemptionByUses(program: Program, uses: readonly ClientUse[]): Deadline | undefined {
  const isRaced =
    uses.length > 0 &&
    uses.every(({ bounded, blocking, ref }) => bounded || blocking || (!ref.call.construct && isRacedByCallers(program, ref)));
  return deadlineFromUses(withCallerTimeouts(program, uses)) ?? (isRaced ? racedByCallers : undefined);
}
