/**
 * Recognises a client that adopts another client's connection: `new Queue(name, { connection })`, `drizzle(pool)`. The timeout belongs
 * on the adopted client, which owns the socket.
 */
import type { ClientOperation } from '../../../catalog/schema.ts';
import { argument, creationOptions, isNamedAsScalar, isPlainParameter, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, OperationCallee, Program } from '../../../link/values/index.ts';

/** Where the library accepts the other client. */
type AdoptedPosition = NonNullable<ClientOperation['adopts']>;

/** The constructions of the clients that this call adopts. */
export function adoptedClients(program: Program, ref: CallRef, callee: OperationCallee): readonly CallRef[] {
  const { operation } = callee;
  if ((operation.is !== 'client' && operation.is !== 'handler') || operation.adopts === undefined) return [];
  const value = adoptedValue(program, ref, operation.adopts);
  return value === undefined
    ? []
    : possibleValuesOf(value).flatMap((client) => (client.is === 'library' && client.creation !== undefined ? [client.creation] : []));
}

/** The value that is passed as the client: `pool` in `drizzle(pool, { schema })` and in `drizzle({ client: pool })`. */
export function adoptedValue(program: Program, ref: CallRef, { argument: index = 0, option }: AdoptedPosition): Abstract | undefined {
  const positional = argument(program, ref, index);
  if (option === undefined || (positional !== undefined && possibleValuesOf(positional).some(({ is }) => is === 'library')))
    return positional;
  return optionAt(program, creationOptions(program, ref), option);
}

/** Whether the call may receive an existing client, rather than a URL or connection options. */
export function adoptsClient(program: Program, ref: CallRef, adopts: AdoptedPosition | undefined): boolean {
  if (adopts === undefined) return false;
  const value = adoptedValue(program, ref, adopts);
  return (
    value !== undefined && possibleValuesOf(value).some((alternative) => mayBeClient(program, alternative)) && !isNamedLikeUrl(ref, adopts)
  );
}

const PLAIN_DATA = new Set<Abstract['is']>(['undefined', 'constant', 'object', 'merged', 'template', 'environment']);

function mayBeClient(program: Program, value: Abstract): boolean {
  return !PLAIN_DATA.has(value.is) && !(value.is === 'parameter' && isPlainParameter(program, value));
}

/** `new Web3(chain.privateUrl)`: the argument is unresolved, but its name shows that it is a string. */
function isNamedLikeUrl(ref: CallRef, { argument: index = 0, option }: AdoptedPosition): boolean {
  const passed = option === undefined ? ref.call.arguments[index] : undefined;
  return passed !== undefined && !passed.spread && isNamedAsScalar(ref.unit, passed.value);
}
