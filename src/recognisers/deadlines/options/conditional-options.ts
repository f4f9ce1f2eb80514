/** Recognises a timeout that configuration can switch off. Its absence on some paths is deliberate, and is not reported. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { EXPRESSION, literalProperties, OBJECT, sameValue, type FileUnit, type Value, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef } from '../../../link/values/index.ts';
import type { Outcome } from '../model/outcome.ts';

/** Turns a `partial` outcome into `unknown` if the timeout is optional by design. */
export function unknownIfConfigurable({ unit, call }: CallRef, outcome: Outcome): Outcome {
  if (outcome.kind !== 'partial') return outcome;
  const isConfigurable = call.arguments.some(
    ({ value }) => hasSignalFromHelper(unit, value) || conditionalMembers(unit, value).some((choice) => usesTestedValue(unit, choice)),
  );
  return isConfigurable ? { kind: 'unknown', reason: 'the timeout is conditional on its configured value' } : outcome;
}

/** Whether the signal is the result of a call: `{ signal: limit(5000) }`. Such a helper is assumed to omit it only on purpose. */
function hasSignalFromHelper(unit: FileUnit, options: ValueId): boolean {
  return literalProperties(unit, options).some(({ key, value }) => key === 'signal' && unit.callOf(value) !== undefined);
}

type Choice = Extract<Value, { kind: 'choice' }>;

/** The spreads and property values of an object literal that have the form `a ? b : c` or `a && b`. */
function conditionalMembers(unit: FileUnit, id: ValueId): readonly Choice[] {
  const object = unit.value(id);
  return object?.kind !== 'object'
    ? []
    : object.members.flatMap((member) => {
        const value = member.kind === 'spread' || member.kind === 'property' ? unit.value(member.value) : undefined;
        return value?.kind === 'choice' && value.operator !== '||' && value.operator !== '??' ? [value] : [];
      });
}

/** `timeout > 0 && { signal: AbortSignal.timeout(timeout) }`: the condition tests the duration itself. */
function usesTestedValue(unit: FileUnit, { test, options: [first, second] }: Choice): boolean {
  const tested = testedOperands(unit, test ?? first);
  const branches = test === undefined ? [second] : [first, second];
  return (
    tested.length > 0 &&
    flowsFrom(unit, branches, {
      edges: [...EXPRESSION, ...OBJECT],
      matches: (_value, id) => tested.some((operand) => sameValue(unit, operand, id)),
    }).found
  );
}

/** `timeout` of `timeout > 0`, of `timeout !== undefined` and of `timeout` alone. */
function testedOperands(unit: FileUnit, id: ValueId): readonly ValueId[] {
  const value = unit.value(id);
  return value?.kind === 'binary'
    ? [value.left, value.right].filter((side) => unit.value(side)?.kind !== 'constant' && unit.value(side)?.kind !== 'undefined')
    : [id];
}
