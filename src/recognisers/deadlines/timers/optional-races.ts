/** Recognises a race that some paths skip: `ms ? await Promise.race([pending, timer]) : await pending`. */
import { callersOf } from '../../../link/callgraph/index.ts';
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { conditionsKnownAt, enclosing, functionBody, isBefore, nodesIn, type CallEvent, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';

/** Whether the operand is also awaited or returned before the race, or outside a branch that the race is in. */
export function isOptionalRace({ unit, call: race }: CallRef, operand: ValueId): boolean {
  if (unit.value(operand)?.kind !== 'result') return false;
  const arm = enclosing(unit, race).findLast(({ region }) => region.kind === 'branch' || region.kind === 'switch');
  const inArm = arm && new Set(nodesIn(arm.block));
  return nodesIn(functionBody(unit, race.function)).some(
    (node) =>
      (node.kind === 'await' || node.kind === 'return') &&
      node.value !== undefined &&
      (isBefore(node, race) || inArm?.has(node) === false) &&
      sourcesOf(unit, node.value, { edges: ['choice', 'merge'] }).ids.includes(operand),
  );
}

/** Whether the race runs only if a parameter is set, and a caller passes nothing for it. */
export function isSkippedByCaller(program: Program, { unit, call: race }: CallRef): boolean {
  const omits = ({ arguments: given }: CallEvent, index: number): boolean => given.length <= index && !given.some(({ spread }) => spread);
  return conditionsKnownAt(unit, race).some(({ value, truth }) => {
    const tested = unit.value(value);
    if (!truth || tested?.kind !== 'parameter') return false;
    const callers = callersOf(program, { unit, function: tested.function });
    return callers.some(({ label, call }) => label !== 'callback' && omits(call, tested.index));
  });
}
