/** The calls that make a random value or a unique id. `freshness` follows a value to them. */
import { someAnswer, type Answer } from '../../link/callgraph/index.ts';
import { GENERATOR_NAME } from '../../link/heuristics/index.ts';
import { argumentIds, callsWithin, literalAt } from '../../link/ir/index.ts';
import { callees, type Callee, type CallRef, type Program } from '../../link/values/index.ts';
import { producesFreshValue } from './origin.ts';

const BUILTIN_GENERATOR = /^(Math\.random|crypto\.(randomUUID|randomBytes|randomInt)|\.(randomUUID|randomBytes))$/;

/** Whether the call itself is a generator. 'truncated' if only its name says so. A reading of the clock is none. */
export function callsGenerator(program: Program, ref: CallRef): Answer {
  const { unit, call } = ref;
  // `new UUID(text)` only parses.
  if (call.construct && call.arguments.length > 0) return 'no';
  return someAnswer(callees(program, ref), (callee) => {
    if (isKnownGenerator(callee, ref)) return 'yes';
    const name = callee.is === 'external' ? (callee.name.split('.').at(-1) ?? '') : '';
    if (callee.is === 'operation' || !(GENERATOR_NAME.test(name) || GENERATOR_NAME.test(unit.callName(call)))) return 'no';
    // A number is a length. From any other argument, the result may be derived: `generateKey(event.id)`.
    const hasInput = argumentIds(call).some((id) => typeof literalAt(unit, id) !== 'number');
    if (!hasInput) return callee.is === 'external' && !name.startsWith('get') ? 'yes' : 'truncated';
    if (callee.is !== 'function') return 'truncated';
    const body = callsWithin(callee.fn.unit, callee.fn.function).map((inner) => ({ unit: callee.fn.unit, call: inner }));
    return body.some((inner) => callees(program, inner).some((one) => isKnownGenerator(one, inner))) ? 'truncated' : 'no';
  });
}

function isKnownGenerator(callee: Callee, { call }: CallRef): boolean {
  if (callee.is !== 'operation') return callee.is === 'builtin' && BUILTIN_GENERATOR.test(callee.name);
  return producesFreshValue(callee, call) && (callee.operation.is !== 'clock' || callee.operation.gives === 'id');
}
