/** Copies a value out of a trace. */
import { functionBody, returnsOf, rootOf } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { isNullish, type Abstract, type FunctionValue, type Program } from '../../link/values/index.ts';
import type { SourceLine, StaticValue } from './facts.ts';
import type { Heap } from './heap.ts';

/** The value as it is now; later writes do not change the copy. */
export function staticValue(program: Program, heap: Heap, value: Abstract, at: SourceLine, depth = 0): StaticValue {
  program.effort.step();
  const copy = (part: Abstract, line = at): StaticValue => staticValue(program, heap, part, line, depth + 1);
  if (depth > limits.infrastructure.nesting) return { kind: 'unknown', at };
  if (value.is === 'constant' && value.value !== null) return { kind: 'constant', value: value.value, at };
  if (isNullish(value)) return { kind: 'absent', at };
  if (value.is === 'function') return changedBy(value, at);
  if (value.is === 'choice') return { kind: 'unknown', options: value.options.map((option) => copy(option)), at };
  const to = heap.referenceOf(value);
  if (to) return { kind: 'reference', to, at };
  const items = heap.itemsOf(value);
  if (items) return { kind: 'list', items: items.map((item) => copy(item)), at };
  const contents = heap.contentsOf(value);
  if (contents) {
    const fields = new Map([...contents.fields].map(([key, field]) => [key, copy(field.value, field.at)]));
    return { kind: 'object', fields, open: contents.open, at };
  }
  const parts = partsOfText(program, value);
  return parts ? { kind: 'text', items: parts.map((part) => copy(part)), at } : { kind: 'unknown', at };
}

/** `` `${prefix}-orders` ``, `prefix + '-orders'`. */
function partsOfText(program: Program, value: Abstract): readonly Abstract[] | undefined {
  if (value.is !== 'template' && value.is !== 'computed') return undefined;
  const written = value.ref.unit.value(value.ref.id);
  const evaluate = (id: number): Abstract => program.evaluate({ ...value.ref, id });
  if (written?.kind === 'binary' && written.operator === '+') return [written.left, written.right].map(evaluate);
  if (written?.kind !== 'template') return undefined;
  return written.quasis.flatMap((text, index): Abstract[] => [
    { is: 'constant', value: text },
    ...written.parts.slice(index, index + 1).map(evaluate),
  ]);
}

/** `(args) => { args.timeout ??= '1 minute'; }` in place of options: the fields that it assigns are unknown. */
function changedBy({ unit, function: id }: FunctionValue, at: SourceLine): StaticValue {
  const options = unit.function(id)?.parameters[0]?.value;
  const keys = [...unit.index.memberWrites]
    .filter(([object]) => rootOf(unit.facts, object) === options)
    .flatMap(([, writes]) => writes.map(({ property }) => property));
  const escapes = unit.callsIn(id).some((call) => call.arguments.some(({ value }) => value === options));
  // A callback that returns options instead of changing them could set any.
  const returnsOptions = keys.length === 0 && returnsOf(functionBody(unit, id)).some(({ value }) => value !== undefined);
  const fields = new Map(keys.map((key): [string, StaticValue] => [String(key), { kind: 'unknown', at }]));
  return { kind: 'object', fields, open: escapes || returnsOptions || keys.some((key) => typeof key === 'number'), at };
}
