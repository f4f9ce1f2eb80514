/** Evaluates a loop that reassigns a query builder once for all callers, if its value is partly unresolved or has too many states. */
import type { BindingFacts, FileFacts, Value, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';
import { manyValues, possibleValuesOf, type Abstract, type Ref } from './abstract.ts';
import type { Program } from './program.ts';

type Merge = Extract<Value, { kind: 'merge' }>;

/**
 * The value at the head of such a loop, without the frame; undefined for any other merge. Arguments rule out no write in a loop, so
 * each caller would compute as many states again. The price is that these states do not know the caller's arguments.
 */
export function sharedBuilderLoop(program: Program, { unit, id, frame }: Ref, merge: Merge): Abstract | undefined {
  const binding = unit.facts.bindings[merge.binding];
  const isLoopHead = merge.values.some((value) => value > id);
  if (frame === undefined || binding === undefined || !isLoopHead || !isChainedRepeatedly(binding, unit, merge.binding)) return undefined;
  const shared = program.evaluate({ unit, id });
  const states = possibleValuesOf(shared);
  return shared === manyValues || (states.some(isBuilder) && states.some(({ is }) => is === 'unknown')) ? shared : undefined;
}

function isBuilder(value: Abstract): boolean {
  return value.is === 'library' && value.creation !== undefined;
}

/** Whether several writes have the form `query = query.where(…)`. */
const isChainedRepeatedly = defineLocalQuery(
  ({ writes }: BindingFacts, { facts }: FileUnit, binding: Merge['binding']): boolean =>
    writes.filter(({ value }) => isCallOn(facts, value, binding)).length > 1,
);

function isCallOn(facts: FileFacts, id: ValueId, binding: Merge['binding']): boolean {
  const value = facts.values[id];
  const callee = value?.kind === 'result' ? facts.values[facts.calls[value.call]?.callee ?? -1] : undefined;
  if (callee?.kind !== 'member') return false;
  const receiver = facts.values[callee.object];
  return receiver?.kind === 'merge' ? receiver.binding === binding : isCallOn(facts, callee.object, binding);
}
