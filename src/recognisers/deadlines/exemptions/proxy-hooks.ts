/** Recognises proxy middleware whose outgoing request may be limited by a hook or by its agent. */
import { callsWithin } from '../../../link/ir/index.ts';
import { creationOptions, optionAt, possibleValuesOf, type Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/summaries/index.ts';
import type { Client } from '../model/client.ts';

const HOOKS: readonly string[] = ['on.proxyReq', 'onProxyReq', 'proxyReqOptDecorator'];
const TIMERS: readonly string[] = ['setTimeout', 'timeout'];

export function mayLimitProxiedRequest(program: Program, { creation, operation }: Client): boolean {
  if (!('forwardsTo' in operation)) return false;
  const options = creationOptions(program, creation);
  const startsTimer = HOOKS.flatMap((path) => possibleValuesOf(optionAt(program, options, path))).some(
    (hook) => hook.is === 'function' && callsWithin(hook.unit, hook.function).some((call) => TIMERS.includes(hook.unit.callName(call))),
  );
  const agents = lookUpOption(program, options, 'agent').written.flatMap(({ value }) => possibleValuesOf(value));
  const hasOtherAgent = agents.some((one) =>
    one.is === 'library' ? one.library.id !== 'node-http' : one.is !== 'constant' && one.is !== 'undefined',
  );
  return startsTimer || hasOtherAgent;
}
