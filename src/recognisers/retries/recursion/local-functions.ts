/** Resolves a value to functions of the same file. Cycles are searched within one file, so imports are not followed. */
import type { FileUnit, FunctionId, ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Expression } from '../conditions/expressions.ts';

export function localFunctionsAt(program: Program, unit: FileUnit, id: ValueId | undefined): readonly FunctionId[] {
  const value = unit.value(id);
  if (id === undefined || value === undefined) return [];
  if (value.kind === 'variable') return (unit.binding(value.binding)?.writes ?? []).flatMap((write) => asFunction(unit, write.value));
  if (value.kind === 'member') return localMethods(program, unit, id, value);
  const call = unit.callOf(id);
  // `this.connect.bind(this)` stands for `this.connect`.
  return call !== undefined && unit.methodName(call) === 'bind'
    ? localFunctionsAt(program, unit, unit.receiverId(call))
    : asFunction(unit, id);
}

/** Resolves a member of `this`, of `exports`, or of a class or object literal in the file. */
function localMethods(program: Program, unit: FileUnit, id: ValueId, access: Expression<'member'>): readonly FunctionId[] {
  const object = unit.value(access.object);
  const isExports = object?.kind === 'global' && object.name === 'exports';
  if (!isExports && object?.kind !== 'this' && object?.kind !== 'class' && object?.kind !== 'object') return [];
  const method = program.evaluate({ unit, id });
  if (method.is === 'function') return method.unit === unit ? [method.function] : [];

  // `exports.load = …` and `Client.prototype.load = …` are matched by name, if the file assigns that name only once.
  const isThisOutsideClass = object.kind === 'this' && object.class === undefined;
  if (!isExports && !isThisOutsideClass) return [];
  const writes = [...unit.index.memberWrites.values()].flat().filter(({ property }) => property === access.property);
  return writes.length === 1 ? asFunction(unit, writes[0]?.event.value) : [];
}

function asFunction(unit: FileUnit, id: ValueId | undefined): readonly FunctionId[] {
  const value = unit.value(id);
  return value?.kind === 'function' ? [value.function] : [];
}
