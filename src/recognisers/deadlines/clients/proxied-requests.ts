/** Recognises requests that a proxy streams through. The original client decides how long they take, and a timeout would cut them off. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentId, literalProperties, methodCalls } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';

/** Whether the call forwards an incoming request or its body, or its response body is streamed back. */
export function isProxiedRequest(unit: FileUnit, call: CallEvent): boolean {
  const forwardsRequest = call.arguments.some(({ value }) => isIncomingRequest(unit, value) || forwardsBody(unit, value));
  return forwardsRequest || forwardedResponsesIn(unit).some((response) => isResponseOf(unit, response, call)) || isPipedInto(unit, call);
}

/** `incoming.pipe(http.request(…))`, where `incoming` is a parameter. */
function isPipedInto(unit: FileUnit, { result }: CallEvent): boolean {
  return methodCalls(unit, 'pipe').some(({ call, object }) => argumentId(call, 0) === result && unit.value(object)?.kind === 'parameter');
}

/**
 * A parameter that is a Fetch API `Request`, judging by its type or by `request.headers.get(…)`. An Express request does not count,
 * because its body has already been read.
 */
function isIncomingRequest(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  if (value?.kind !== 'parameter') return false;
  const type = unit.function(value.function)?.parameters[value.index]?.type;
  if (type !== undefined) return type.references.some((reference) => isFetchRequestType(unit.value(reference)));
  return headerOwnersIn(unit).has(id);
}

function isFetchRequestType(value: Value | undefined): boolean {
  return (value?.kind === 'global' && value.name === 'Request') || (value?.kind === 'import' && value.name === 'NextRequest');
}

/** Every `x` of an `x.headers.get`. */
const headerOwnersIn = defineLocalQuery(
  (unit: FileUnit): ReadonlySet<ValueId> =>
    new Set(
      unit.facts.values.flatMap((value) => {
        const headers = value.kind === 'member' && value.property === 'get' ? unit.value(value.object) : undefined;
        return headers?.kind === 'member' && headers.property === 'headers' ? [headers.object] : [];
      }),
    ),
);

/** `{ body: request.body }` */
function forwardsBody(unit: FileUnit, options: ValueId): boolean {
  return literalProperties(unit, options).some(({ key, value }) => {
    const body = unit.value(value);
    return key === 'body' && body?.kind === 'member' && body.property === 'body' && isIncomingRequest(unit, body.object);
  });
}

/** Every `x` of a `new Response(x.body)`. */
const forwardedResponsesIn = defineLocalQuery((unit: FileUnit): readonly ValueId[] =>
  unit.facts.calls.flatMap(({ construct, callee, arguments: [first] }) => {
    const constructed = construct ? unit.value(callee) : undefined;
    const body =
      constructed?.kind === 'global' && constructed.name === 'Response' && first !== undefined ? unit.value(first.value) : undefined;
    return body?.kind === 'member' && body.property === 'body' ? [body.object] : [];
  }),
);

/** Whether the value may be the response of the call. */
export function isResponseOf(unit: FileUnit, id: ValueId, call: CallEvent): boolean {
  return flowsFrom(unit, id, {
    edges: ['awaited', 'merge'],
    matches: (value) => value.kind === 'result' && value.call === call.id,
  }).found;
}
