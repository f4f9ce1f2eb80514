/** Finds timeouts that are measured between two readings of this process's clock. A wall clock can jump between the two. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { CALENDAR_METHOD, GIVES_UP } from '../../link/heuristics/index.ts';
import {
  ALIAS,
  contains,
  enclosuresOf,
  functionBody,
  isAmong,
  isExit,
  locate,
  nodesIn,
  operands,
  usesOfValue,
} from '../../link/ir/index.ts';
import type { FileUnit, Node, Value, ValueId } from '../../link/ir/index.ts';
import type { TimeLimit } from '../../link/program-facts.ts';
import { sitesAt } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import { clockReadingAt, timeInputsOf, type ClockReading } from '../../models/clock/index.ts';
import { hasMemberAccess } from './code/values.ts';
import { comparisonsIn, type Comparison } from './comparisons/in-code.ts';
import { bothArms, derivedTests } from './effects/control-flow.ts';

/** Matches `now - start > limit`, `now < deadline` and `deadline - now <= 0`, where the result ends a loop or fails an operation. */
export function timeLimitsOf(program: Program, unit: FileUnit): readonly TimeLimit[] {
  return sitesAt(unit, comparisonsIn(unit), (comparison) => {
    if (comparison.equality) return [];
    const sides = [comparison.left, comparison.right];
    const now = currentReading(program, unit, sides);
    if (now?.call.function !== comparison.function) return [];
    // Both sides must be readings of the same local clock. The one that is not the current time is the start.
    const readings = sides.map((id) => purelyLocalReading(program, unit, id));
    const start = readings.find((reading) => reading?.call !== now.call);
    if (readings.includes(undefined) || start?.clock !== now.clock) return [];
    const ends = endedBy(program, unit, comparison, now);
    return ends === undefined
      ? []
      : [{ location: locate(unit, comparison.span), clock: now.clock, ends, start: locate(unit, start.call.span) }];
  });
}

/** The side that is the current time: the last reading in source order that is neither shifted nor saved. */
function currentReading(program: Program, unit: FileUnit, sides: readonly ValueId[]): ClockReading | undefined {
  const fresh = sides.flatMap((id) => clockReadingAt(program, unit, id) ?? []).filter(({ shifted, saved }) => !shifted && !saved);
  return fresh.sort((a, b) => a.call.span[0] - b.call.span[0]).at(-1);
}

/** The reading behind a time. Undefined if it may be a stored or calendar time, which a monotonic clock could not replace. */
function purelyLocalReading(program: Program, unit: FileUnit, time: ValueId): ClockReading | undefined {
  const inputsOf = (value: Value, id: ValueId): readonly ValueId[] => [...operands(unit.facts, value, ALIAS), ...timeInputsOf(unit, id)];
  const { ids } = sourcesOf(unit, time, { edges: [], follow: inputsOf });
  if (ids.some((id) => hasMemberAccess(unit, id, CALENDAR_METHOD) || isIncremented(unit, id))) return undefined;
  const roots = ids.filter((id) => {
    const value = unit.value(id);
    return value !== undefined && value.kind !== 'constant' && value.kind !== 'undefined' && inputsOf(value, id).length === 0;
  });
  const readings = roots.map((id) => clockReadingAt(program, unit, id));
  return readings.includes(undefined) ? undefined : readings[0];
}

/** Matches `at += step`, a sum that flows back into its own operand. Such a loop steps through a range of times. */
function isIncremented(unit: FileUnit, id: ValueId): boolean {
  const sums = usesOfValue(unit, id).flatMap((use) => (use.as === 'part' ? [use.by] : []));
  return sums.some((sum) => sourcesOf(unit, timeInputsOf(unit, sum), { edges: ALIAS }).ids.includes(sum));
}

/** Returns `loop` for `while (inTime)` or `if (timedOut) break`, and `operation` for `if (timedOut) throw …` or `reject(…)`. */
function endedBy(program: Program, unit: FileUnit, comparison: Comparison, now: ClockReading): TimeLimit['ends'] | undefined {
  const tests = derivedTests(program, unit, comparison.value);
  const body = functionBody(unit, comparison.function);
  for (const node of nodesIn(body)) {
    if (node.kind === 'loop' && isAmong(node.test, tests) && contains(node.span, now.call.span)) return 'loop';
    if (node.kind !== 'branch' || !tests.has(node.test)) continue;
    const loopRereadsClock = enclosuresOf(body, node).some(({ region }) => region.kind === 'loop' && contains(region.span, now.call.span));
    if (loopRereadsClock && bothArms(node).some((statement) => isExit(statement) && statement.kind !== 'continue')) return 'loop';
    if (bothArms(node).some((statement) => failsOperation(unit, statement))) return 'operation';
  }
  return undefined;
}

function failsOperation(unit: FileUnit, node: Node): boolean {
  return node.kind === 'throw' || (node.kind === 'call' && GIVES_UP.test(unit.callName(node)));
}
