import { concurrentStreams, streams } from '../../catalog/index.ts';
import { argumentId, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';

/** The observables that `zip(a, b)`, `forkJoin({ a, b })` and the like run concurrently; empty for any other call. */
export function concurrentInputs(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  if (!concurrentStreams.has(unit.callName(call))) return [];
  const source = unit.value(unit.receiverId(call) ?? call.callee);
  if ((source?.kind !== 'import' && source?.kind !== 'module') || !streams.package.test(source.specifier)) return [];
  const inputs = call.arguments.flatMap(({ value: id }) => {
    const value = unit.value(id);
    if (value?.kind === 'array') return value.elements.map((element) => element.value);
    return value?.kind === 'object' ? value.members.flatMap((member) => ('value' in member ? [member.value] : [])) : [id];
  });
  // `merge(a, b, 1)` limits the concurrency.
  if (inputs.some((id) => unit.value(id)?.kind === 'constant')) return [];
  return inputs.map((id) => promiseBehind(unit, id));
}

/** Unwraps `from(load())` to `load()`. */
function promiseBehind(unit: FileUnit, id: ValueId): ValueId {
  const call = unit.callOf(id);
  return call !== undefined && unit.callName(call) === 'from' ? (argumentId(call, 0) ?? id) : id;
}
