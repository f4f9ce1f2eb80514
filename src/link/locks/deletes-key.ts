/** Own functions that delete the key they are given, whoever put it there. */
import type { FunctionId, ValueId } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import { callsWithin } from '../calls/search.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { FunctionValue } from '../values/abstract.ts';
import { partsOf } from '../values/heights.ts';
import type { Primitive } from './primitive.ts';
import { deletesShaped } from './shaped.ts';

/** `delete(key) { return this.client.del(key); }`. */
export function deletesItsKey(program: Program, { unit, function: id }: FunctionValue, primitive: Primitive): boolean {
  return callsWithin(unit, id).some((one) => {
    if (!isGivenKey(unit, id, one.arguments[0]?.value ?? -1)) return false;
    if (primitive.shaped === true && deletesShaped(program, { unit, call: one })) return true;
    return callees(program, { unit, call: one }).some((callee) => callee.is === 'operation' && callee.library === primitive.library && /^(del|unlink)$/i.test(callee.name));
  });
}

/** A parameter of the function; in one that is there to delete any key also behind a prefix: `this.prefixed(key)`, `${prefix}:${key}`. */
function isGivenKey({ facts: { values, calls, functions } }: FileUnit, fn: FunctionId, id: ValueId): boolean {
  const key = values[id];
  const isComposed = key?.kind === 'result' || key?.kind === 'template' || key?.kind === 'binary';
  const parts = isComposed && /^(del|delete|remove|unlink)(Key|ByKey)?$/.test(functions[fn]?.name ?? '') ? partsOf(key, calls) : [id];
  return parts.map((part) => values[part]).some((part) => part?.kind === 'parameter' && part.function === fn);
}
