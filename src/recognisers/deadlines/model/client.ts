/** Identifies the client that a call is made on, such as the `new Pool(…)` behind `pool.query(…)`. */
import type { ClientOperation, DeadlineFacts, LibraryFacts, Operation, ValueOperation } from '../../../catalog/schema.ts';
import { callsOnReceiver } from '../../../link/ir/index.ts';
import { callees, creationOptions, optionAt, possibleValuesOf, variableNamesOf } from '../../../link/values/index.ts';
import type { CallRef, LibraryValue, OperationCallee, Program } from '../../../link/values/index.ts';
import { deadlineFacts } from './callees.ts';

/** A library client whose construction is in the analysed code. */
export interface Client {
  readonly value: LibraryValue;
  readonly creation: CallRef;
  readonly operation: ClientOperation | ValueOperation;
  readonly facts: DeadlineFacts | undefined;
  /** The calls such as `client.extend(…)` that derive the value in use from the client, latest first. */
  readonly overlays?: readonly Overlay[];
}

/** A call that derives a client and overrides some of its options: `client.extend({ timeout })`. */
interface Overlay {
  readonly creation: CallRef;
  readonly operation: ValueOperation;
}

/** The client that a value is, or is derived from: `pool` for the result of `pool.connect()`. */
export function clientOf(program: Program, value: LibraryValue | undefined): Client | undefined {
  const overlays: Overlay[] = [];
  const followed = new Set<CallRef['call'] | undefined>();
  for (let current = value; current !== undefined;) {
    const { creation } = current;
    const creator = creation === undefined ? undefined : creatorOf(program, creation, current.library);
    if (creation !== undefined && creator !== undefined) {
      const client = asClient(current, creation, creator.operation);
      if (client !== undefined) return { ...client, overlays };
      if (creator.operation.is === 'value' && creator.operation.inherits === true)
        overlays.push({ creation, operation: creator.operation });
    }
    if (current.from === undefined) {
      // A query that is built in a loop is derived from itself.
      if (followed.has(creation?.call)) return undefined;
      followed.add(creation?.call);
    }
    // `from` is preferred: one call can derive a different value from each possible receiver.
    current = current.from ?? creator?.on;
  }
  return undefined;
}

/** The client that this call creates: `new Pool(…)`, `got.extend(…)`. */
export function clientCreatedAt(ref: CallRef, { operation, library, on }: OperationCallee): Client | undefined {
  if (operation.is !== 'client' && operation.is !== 'value') return undefined;
  return asClient({ is: 'library', library, kind: operation.returns, creation: ref, from: on, injected: false }, ref, operation);
}

function asClient(value: LibraryValue, creation: CallRef, operation: Operation): Client | undefined {
  if (operation.is === 'client') return { value, creation, operation, facts: deadlineFacts(value.library, operation) };
  if (operation.is !== 'value' || isInMethodChain(creation)) return undefined;
  const facts = derivedClientFacts(value.library, operation);
  return facts && { value, creation, operation, facts };
}

/** The operation of `library` that `creation` calls. */
export function creatorOf(program: Program, creation: CallRef, library: LibraryFacts): OperationCallee | undefined {
  return callees(program, creation).find((callee): callee is OperationCallee => callee.is === 'operation' && callee.library === library);
}

/** The catalog's deadline facts for a request, or else those of its client. */
export function requestFacts(program: Program, callee: OperationCallee): DeadlineFacts | undefined {
  return deadlineFacts(callee.library, callee.operation) ?? clientOf(program, callee.on)?.facts;
}

/** The client through which another sends its requests: `auth` in `google.drive({ auth })`. */
export function transportClientOf(program: Program, { creation, operation }: Pick<Client, 'creation' | 'operation'>): Client | undefined {
  if (operation.is !== 'client' || operation.through === undefined) return undefined;
  const passed = possibleValuesOf(optionAt(program, creationOptions(program, creation), operation.through.option));
  const clients = passed.map((candidate) => (candidate.is === 'library' ? clientOf(program, candidate) : undefined));
  return clients.find((candidate) => candidate?.facts !== undefined && candidate.creation.call !== creation.call);
}

/** The deadline facts of the requests on a derived client. Undefined if the derivation takes no timeout options. */
function derivedClientFacts(library: LibraryFacts, operation: ValueOperation): DeadlineFacts | undefined {
  if (operation.options === undefined) return undefined;
  const kind = library.kinds[operation.returns];
  const operations = [kind?.call, ...Object.values(kind?.members ?? {})].flat().filter((member) => member !== undefined && 'is' in member);
  const request = operations.find((member) => member.is === 'remote-call' && member.judged === 'call');
  const facts = request && deadlineFacts(library, request);
  return facts?.options.some(({ at }) => at !== 'call') === true ? facts : undefined;
}

/** Whether a derived client is used without being stored, as in `got.extend(options).get(url)`. Only the request is then checked. */
function isInMethodChain({ unit, call }: CallRef): boolean {
  const hasMethodCall = unit.callOf(call.result) !== undefined && callsOnReceiver(unit, call.result).length > 0;
  return hasMethodCall && variableNamesOf(unit, call.result).length === 0;
}
