/** Resolves the parameters of an inline callback from the library or project function that it is passed to. */
import type { Value } from '../../extract/file-facts.ts';
import { functionsWithin } from '../ir/calls.ts';
import { choose, afterAwait, MAX_ALTERNATIVES, type Abstract, type CallRef, type FunctionValue, type Ref } from './abstract.ts';
import { callees } from './callee.ts';
import type { Program } from './program.ts';
import { elementOf, identifiesOrigin } from './value-types.ts';

/** The value that a callback's parameter receives, such as a transaction handle or a promise's result. Undefined if it is unknown. */
export function callbackParameterValue(program: Program, ref: Ref, value: Extract<Value, { kind: 'parameter' }>): Abstract | undefined {
  const passed = ref.unit.passedTo(value.function);
  if (passed === undefined) return undefined;
  const callee = ref.unit.callee(passed.call);
  if (callee?.kind === 'member' && passed.position === 0 && value.index === 0 && typeof callee.property === 'string') {
    const object = { unit: ref.unit, id: callee.object, frame: ref.frame };
    if (callee.property === 'then') return promiseResult(program, object);
    if (ITERATION_METHODS.has(callee.property)) return iteratedElement(program, object);
  }
  return passedByCallee(program, { unit: ref.unit, call: passed.call, frame: ref.frame }, passed.position, value.index);
}

function promiseResult(program: Program, promise: Ref): Abstract | undefined {
  const given = afterAwait(program.evaluate(promise));
  return given.is === 'library' || given.is === 'external' || given.is === 'namespace' || given.is === 'instance' ? given : undefined;
}

const ITERATION_METHODS = new Set(['map', 'forEach', 'flatMap', 'filter', 'find', 'some', 'every']);

function iteratedElement(program: Program, list: Ref): Abstract | undefined {
  const collection = program.evaluate(list);
  const each = elementOf(collection);
  if (each !== undefined) return identifiesOrigin(each) ? each : { is: 'like', value: each };
  return collection.is === 'array' ? instancesInArray(program, collection.ref) : undefined;
}

/** The elements of an array literal that holds only project instances, as a choice: `[new ByMail(), new BySms()]`. */
export function instancesInArray(program: Program, { unit, id, frame }: Ref): Abstract | undefined {
  const array = unit.value(id);
  if (array?.kind !== 'array' || array.elements.length > MAX_ALTERNATIVES || array.elements.some(({ spread }) => spread)) return undefined;
  const each = array.elements.map(({ value }) => program.evaluate({ unit, id: value, frame }));
  return each.length > 0 && each.every(({ is }) => is === 'instance') ? choose(each) : undefined;
}

function passedByCallee(program: Program, call: CallRef, position: number, index: number): Abstract | undefined {
  for (const found of callees(program, call)) {
    const given = found.is === 'function' ? passedByProjectFunction(program, found.fn, position, index) : undefined;
    if (given !== undefined) return given;
    // `MongoClient.connect(url, (error, client) => …)` passes the callback the client that it would otherwise return.
    if (found.is === 'operation' && found.operation.is === 'client' && found.name === 'connect' && index === 1) {
      return { is: 'library', library: found.library, kind: found.operation.returns, creation: call, from: found.on, injected: false };
    }
    if (found.is !== 'operation' || found.operation.is !== 'transaction' || found.operation.handle !== index || found.on === undefined)
      continue;
    return { ...found.on, kind: found.operation.returns ?? found.on.kind, creation: call, from: found.on };
  }
  return undefined;
}

/**
 * The value that a project function passes to its callback: `tx` in `return work(tx)`. The function's callers are not considered.
 * A library value is returned unchanged. An object or instance is widened to its type.
 */
function passedByProjectFunction(
  program: Program,
  { unit, function: id }: FunctionValue,
  position: number,
  index: number,
): Abstract | undefined {
  const work = unit.function(id)?.parameters[position];
  if (work === undefined) return undefined;
  for (const call of functionsWithin(unit, id).flatMap((fn) => unit.callsIn(fn))) {
    const argument = call.callee === work.value ? call.arguments[index] : undefined;
    if (argument === undefined || argument.spread) continue;
    const given = afterAwait(program.evaluate({ unit, id: argument.value }));
    if (given.is === 'library') return given;
    if (given.is === 'object' || given.is === 'instance') return { is: 'like', value: given };
  }
  return undefined;
}
