/**
 * Recognises a response interceptor that resends the failed request. If that request fails, the handler runs again:
 * `client.interceptors.response.use(undefined, (error) => client(error.config))`.
 */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentId, argumentIds, callsWithin, isReturned, sameValue } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { returnsOf, type Program } from '../../../link/values/index.ts';
import { responseInterceptorsIn } from '../../errors/index.ts';
import type { Invocation } from './invocations.ts';
import { localFunctionsAt } from './local-functions.ts';

/** An edge from each resending call back to its error handler. */
export function interceptorEdges(program: Program, unit: FileUnit): readonly Invocation[] {
  return responseInterceptorsIn(unit).flatMap(({ call: registration, client }) =>
    localFunctionsAt(program, unit, argumentId(registration, 1)).flatMap((handler) =>
      callsWithin(unit, handler)
        .filter((call) => passesFailedRequest(unit, call) && isSentByClient(unit, call, client) && replacesResponse(program, unit, call))
        .map((call): Invocation => ({ from: call.function, to: handler, call, trigger: 'rejected', resends: true })),
    ),
  );
}

/** An argument is `error.config`, or a copy of it that keeps the URL. */
function passesFailedRequest(unit: FileUnit, call: CallEvent): boolean {
  return flowsFrom(unit, argumentIds(call), {
    edges: ['spread'],
    barrier: (value) => value.kind === 'object' && value.members.some((member) => member.kind === 'property' && member.key === 'url'),
    matches: (value) => value.kind === 'member' && value.property === 'config' && unit.value(value.object)?.kind === 'parameter',
  }).found;
}

/** Matches `client(…)` and `client.request(…)`. Another client would bypass the interceptor. */
function isSentByClient(unit: FileUnit, call: CallEvent, clientId: ValueId): boolean {
  const callee = unit.callee(call);
  const senderId = callee?.kind === 'member' && callee.property === 'request' ? callee.object : call.callee;
  if (sameValue(unit, clientId, senderId)) return true;
  const [client, sender] = [unit.value(clientId), unit.value(senderId)];
  if (client?.kind === 'variable' && sender?.kind === 'variable') return client.binding === sender.binding;
  return client?.kind === 'import' && sender?.kind === 'import' && client.specifier === sender.specifier && client.name === sender.name;
}

/** The result reaches the original caller: `return client(config).catch(…)` or `resolve(client(config))`. */
function replacesResponse(program: Program, unit: FileUnit, call: CallEvent): boolean {
  if (isReturned(call)) return true;
  const { calls } = unit.facts;
  const fn = unit.function(call.function);
  const returned = fn === undefined ? [] : returnsOf(program, fn);
  const passedToCallbacks = calls
    .filter(({ callee }) => unit.value(callee)?.kind === 'parameter')
    .flatMap((callback) => callback.arguments);
  return flowsFrom(
    unit,
    [...returned, ...passedToCallbacks].flatMap(({ value }) => value ?? []),
    {
      edges: ['awaited', 'merge', 'choice', 'receiver'],
      matches: (_value, id) => id === call.result,
    },
  ).found;
}
