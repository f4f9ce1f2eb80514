/** Narrows the values of a variable after a branch, where the frame's arguments decide the condition. */
import type { Value, ValueId } from '../../extract/file-facts.ts';
import { guardsOfWrite } from '../ir/guards.ts';
import type { Ref } from './abstract.ts';
import { frameOf } from './frames.ts';
import { truthAssumingDefaults } from './operators.ts';
import type { Program } from './program.ts';

type Merge = Extract<Value, { kind: 'merge' }>;

/** The values that a variable may have after a branch. Writes whose conditions are false are left out, as are overwritten writes. */
export function reachingValues(program: Program, ref: Ref, merge: Merge): readonly ValueId[] {
  const { facts } = ref.unit;
  const binding = facts.bindings[merge.binding];
  const fn = binding && facts.functions[binding.function];
  if (fn === undefined || frameOf(ref.frame, ref.unit, fn.id) === undefined) return merge.values;
  const written = merge.values.map((value) => ({
    value,
    happens: happens(value),
    at: binding?.writes.find((write) => write.value === value)?.span[0] ?? -1,
  }));
  const lastCertainWrite = Math.max(-1, ...written.filter((one) => one.happens === true).map(({ at }) => at));
  const possible = written.filter((one) => one.happens !== false && one.at >= lastCertainWrite).map(({ value }) => value);
  return possible.length > 0 ? possible : merge.values;

  function happens(value: ValueId): boolean | undefined {
    const guards = fn && guardsOfWrite(fn, merge.binding, value);
    if (guards === undefined || guards.length === 0) return undefined;
    const held = guards.map(({ test, wanted }) => {
      const truth = truthAssumingDefaults(program.evaluate({ unit: ref.unit, id: test, frame: ref.frame }));
      return truth === undefined ? undefined : truth === wanted;
    });
    return held.includes(false) ? false : held.every((one) => one === true) ? true : undefined;
  }
}
