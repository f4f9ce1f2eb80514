/** Classifies RPC requests by the procedure name in their payload, since reads and writes alike are sent by POST. */
import { search } from '../../../link/dataflow/index.ts';
import { BODY_OPTION, IDEMPOTENT_PROCEDURE, PROTOCOL_VERB, READING_PROCEDURE } from '../../../link/heuristics/index.ts';
import type { CallRef, Program, Ref } from '../../../link/values/index.ts';
import { argumentsOfProducingCall, propertiesAt } from './payload.ts';

const naming = new Set(['method', 'procedure', 'operation', 'operationName', 'action', 'command']);

/**
 * `read` or `idempotent` if the procedure names in the payload show that the request is safe to repeat: `{ method: 'getUser' }`.
 * Undefined if it names no procedure, or one that is not known to be safe.
 */
export function safeEffectByProcedureName(program: Program, ref: CallRef): 'read' | 'idempotent' | undefined {
  const effects = new Set(proceduresOf(program, ref).map(effectOfName));
  if (effects.size === 0 || effects.has(undefined)) return undefined;
  return effects.has('idempotent') ? 'idempotent' : 'read';
}

/** The RPC procedure names in the payload, without their namespace: `getBalance` for `eth_getBalance`. */
export function proceduresOf(program: Program, ref: CallRef): readonly string[] {
  return ref.call.arguments
    .flatMap(({ value }) => namesIn(program, { ...ref, id: value }))
    .map((name) => name.split(/[./:_]/).at(-1) ?? name);
}

function effectOfName(name: string): 'read' | 'idempotent' | undefined {
  if (READING_PROCEDURE.test(name)) return 'read';
  return IDEMPOTENT_PROCEDURE.test(name) ? 'idempotent' : undefined;
}

/** The procedure names in an argument or its body, serialised or not: `body: JSON.stringify({ method: 'getUser' })`. */
function namesIn(program: Program, argument: Ref): readonly string[] {
  const { visited } = search([argument], {
    next: (ref) => {
      const bodies = propertiesAt(program, ref).filter(({ key }) => BODY_OPTION.test(key));
      return [...bodies.map((body) => body.ref), ...argumentsOfProducingCall(ref)];
    },
    maxDepth: 'retries.requestName',
  });
  return visited
    .flatMap((ref) => propertiesAt(program, ref))
    .flatMap(({ key, ref }) => {
      const name = naming.has(key) ? program.evaluate(ref) : undefined;
      return name?.is === 'constant' && typeof name.value === 'string' && !PROTOCOL_VERB.test(name.value) ? [name.value] : [];
    });
}
