/** Infers the result of a call from declared types, for calls whose code does not reveal it. */
import { wordIn } from '../ir/word.ts';
import type { Abstract, CallRef } from './abstract.ts';
import { argument } from './arguments.ts';
import { instancesInArray } from './callbacks.ts';
import type { Callee } from './callee.ts';
import { instanceOf } from './instances.ts';
import type { Program } from './program.ts';
import { signatureResult } from './signatures.ts';
import { elementOf } from './value-types.ts';
import { resultByTypeArgument } from './type-arguments.ts';
import { typedValue } from './typed.ts';

/** The result of a call according to type annotations. Undefined if no declaration gives a usable type. */
export function declaredResult(program: Program, ref: CallRef, callee: Callee): Abstract | undefined {
  if (callee.is === 'operation') return undefined;
  const located = fromContainer(program, ref) ?? fromCollection(program, ref);
  if (located !== undefined) return located;
  if (callee.is !== 'function') return signatureResult(program, ref);
  const { unit, function: id } = callee.fn;
  const type = unit.function(id)?.returnType;
  return type && (resultByTypeArgument(program, ref, callee.fn) ?? typedValue(program, unit, type));
}

const CONTAINER_METHODS = new Set(['get', 'getAsync', 'resolve', 'inject', 'make']);

/** Resolves a lookup in any dependency injection container: `container.resolve(Orders)`, `container.get<Orders>(TOKEN)`. */
function fromContainer(program: Program, ref: CallRef): Abstract | undefined {
  const { unit, call } = ref;
  if (!CONTAINER_METHODS.has(wordIn(unit.facts, call.callee) ?? '')) return undefined;
  const token = argument(program, ref, 0);
  if (token?.is === 'class') return instanceOf(program, token.unit, token.class);
  const [type] = call.typeArguments;
  return type && typedValue(program, unit, type);
}

const ELEMENT_METHODS = new Set(['get', 'find', 'findLast', 'at']);

/** Resolves a typed collection, `new Map<string, Gateway>()`, or an element read from one: `gateways.get(name)`, `gateways.find(fits)`. */
function fromCollection(program: Program, { unit, call, frame }: CallRef): Abstract | undefined {
  const callee = unit.callee(call);
  if (call.construct && callee?.kind === 'global')
    return typedValue(program, unit, { references: [call.callee], arguments: call.typeArguments, members: [], array: false, text: '' });
  const collection =
    callee?.kind === 'member' && ELEMENT_METHODS.has(String(callee.property))
      ? program.evaluate({ unit, id: callee.object, frame })
      : undefined;
  return collection?.is === 'array' ? instancesInArray(program, collection.ref) : collection && elementOf(collection);
}
