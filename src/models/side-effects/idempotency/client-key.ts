/** A key that a request gets from the options of its client: from a default header, or from a hook. */
import { creationOptions, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { dependsOnCaller } from '../../settings/index.ts';
import { bodiesOf, memberRef } from '../requests/payload.ts';
import { assignsKeyHeaderInHook, isKeyName } from './assigned-header.ts';
import { mayBeKeyHeader, mayHaveUnknownMembers } from './idempotency.ts';

/** `clients` are the calls that create the client and those that it derives from. Undefined if they show no key. */
export function keyFromClient(program: Program, clients: readonly CallRef[]): 'stable' | 'unknown' | undefined {
  const headersOf = (client: CallRef): Abstract => program.property(creationOptions(program, client), 'headers');
  const header = clients.map((client) => memberRef(program, headersOf(client), isKeyName)).find((value) => value !== undefined);
  // Unless the client is made for one operation, all its requests may share the key.
  if (header !== undefined) return dependsOnCaller(header.unit, header.id) ? 'stable' : 'unknown';
  if (clients.some((client) => mayHaveUnknownMembers(program, headersOf(client), 0, mayBeKeyHeader))) return 'unknown';
  const hookFiles = clients
    .flatMap((client) => client.call.arguments.flatMap(({ value: id }) => bodiesOf(program, { ...client, id })))
    .flatMap((option) => (option.is === 'function' ? [option.unit] : []));
  return hookFiles.some((unit) => assignsKeyHeaderInHook(program, unit)) ? 'unknown' : undefined;
}
