/** How much randomness an identifier contains in addition to a clock reading. */
import { argumentId, argumentIds, literalAt, operands, presentIds } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, Value, ValueId } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { previousCallInChain, type Program } from '../../link/values/index.ts';
import { callsGenerator } from './generators.ts';

export type Entropy = 'none' | 'short' | 'enough' | 'unknown';

/** These lengths give about a million different strings, in base 36 and in hexadecimal. Shorter suffixes collide too often. */
const MIN_BASE36_LENGTH = 4;
const MIN_OTHER_LENGTH = 5;
const MIN_RANDOM_RANGE = 1e7;

/** How much randomness an expression contains: `enough` for `randomUUID()`, `short` for `Math.random() * 1000`. */
export function entropyOf(program: Program, unit: FileUnit, id: ValueId, depth = 0): Entropy {
  const value = unit.value(id);
  if (value === undefined) return 'none';
  if (depth > limits.clocks.entropyDepth) return 'unknown';
  const ofInputs = (inputs: readonly ValueId[]): Entropy => maxEntropy(inputs.map((input) => entropyOf(program, unit, input, depth + 1)));
  const call = unit.callOf(id);
  if (call === undefined) {
    return entropyOfRandomRange(unit, value) ?? ofInputs(operands(unit.facts, value, ['template', 'binary', 'member', 'awaited']));
  }
  const generates = callsGenerator(program, { unit, call });
  if (generates !== 'no') return generates === 'yes' ? 'enough' : 'unknown';
  const entropy = ofInputs(presentIds(unit.receiverId(call), ...argumentIds(call)));
  return entropy === 'enough' && keepsFewCharacters(unit, call) ? 'short' : entropy;
}

export function maxEntropy(parts: readonly Entropy[]): Entropy {
  return (['enough', 'unknown', 'short'] as const).find((level) => parts.includes(level)) ?? 'none';
}

/** Matches `Math.random() * range`. */
function entropyOfRandomRange(unit: FileUnit, value: Value): Entropy | undefined {
  if (value.kind !== 'binary' || value.operator !== '*') return undefined;
  for (const [random, factor] of [
    [value.left, value.right],
    [value.right, value.left],
  ] as const) {
    if (unit.callName(unit.callOf(random)) !== 'random') continue;
    const range = literalAt(unit, factor);
    return typeof range === 'number' && range < MIN_RANDOM_RANGE ? 'short' : 'enough';
  }
  return undefined;
}

/** Matches the last call in `Math.random().toString(36).slice(2, 5)`. */
function keepsFewCharacters(unit: FileUnit, call: CallEvent): boolean {
  const name = unit.callName(call);
  const [start, endOrLength] = argumentIds(call).map((id) => literalAt(unit, id));
  if (!['slice', 'substring', 'substr'].includes(name) || typeof start !== 'number' || typeof endOrLength !== 'number') return false;
  const length = name === 'substr' ? endOrLength : endOrLength - start;
  const encoding = previousCallInChain(unit, call);
  const isBase36 = unit.callName(encoding) === 'toString' && literalAt(unit, argumentId(encoding, 0)) === 36;
  return length >= 0 && length < (isBase36 ? MIN_BASE36_LENGTH : MIN_OTHER_LENGTH);
}
