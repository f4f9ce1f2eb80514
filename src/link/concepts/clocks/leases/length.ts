/** How long a lease lasts. The longer it is, the more clock skew it takes to lose it early. */
import { literalProperty } from '../../../ir/literals.ts';
import { operands } from '../../../ir/operands.ts';
import type { Ref } from '../../../values/abstract.ts';
import type { Program } from '../../../values/program.ts';
import { valuesWrittenTo } from '../code/fields.ts';
import { NO_VALUE } from '../code/values.ts';
import { offsetsOf } from '../times/offsets.ts';
import { isFromClock } from '../times/origin.ts';
import { callerArguments } from '../times/parameters.ts';
import type { AgeCheck } from './age-checks.ts';

const MAX_DEPTH = 5;

/** The shortest `ttl` in `lockedAt < now - ttl`, or else in the file's writes of `lockedUntil: now + ttl`. It is 0 if one is unresolved. */
export function leaseLengthMs({ program, unit, sides, column }: AgeCheck): number {
  const [, , ...limit] = sides;
  const thresholds = [...limit, ...offsetsOf(unit, sides)];
  const expiries = valuesWrittenTo(unit, column).filter((id) => isFromClock(program, unit, id));
  const lengths = thresholds.length > 0 ? thresholds : offsetsOf(unit, expiries);
  return smallest(lengths.map((id) => smallestValue(program, { unit, id }, 0)));
}

function smallest(numbers: readonly number[]): number {
  return numbers.length === 0 ? 0 : Math.min(...numbers);
}

function smallestValue(program: Program, ref: Ref, depth: number): number {
  const value = ref.unit.facts.values[ref.id];
  if (value === undefined || depth > MAX_DEPTH) return 0;
  const follow = (source: Ref): number => smallestValue(program, source, depth + 1);
  if (value.kind === 'binary' && value.operator === '*') return follow({ ...ref, id: value.left }) * follow({ ...ref, id: value.right });
  const sources = alternativesOf(program, ref);
  if (sources.length > 0) return smallest(sources.map(follow));
  const amount = program.evaluate(ref);
  return amount.is === 'constant' && typeof amount.value === 'number' ? amount.value : 0;
}

/** What the callers pass for `ttl` or `options.ttl`, and both operands of `ttl ?? DEFAULT_TTL`. */
function alternativesOf(program: Program, { unit, id }: Ref): readonly Ref[] {
  const value = unit.facts.values[id];
  if (value === undefined) return [];
  const choices = operands(unit.facts, value, ['choice', 'default', 'fallback']).map((option) => ({ unit, id: option }));
  if (value.kind === 'parameter') return [...choices, ...callerArguments(program, unit, id)];
  if (value.kind !== 'member' || unit.facts.values[value.object]?.kind !== 'parameter') return choices;
  return callerArguments(program, unit, value.object).map((options) => ({
    unit: options.unit,
    id: literalProperty(options.unit, options.id, String(value.property)) ?? NO_VALUE,
  }));
}
