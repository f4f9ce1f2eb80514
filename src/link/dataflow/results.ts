/** Where the outcome of an asynchronous call goes within its file. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { callersOf } from '../callgraph/callers.ts';
import { isNegation } from '../ir/negation.ts';
import { sameValue } from '../ir/same-value.ts';
import type { FileUnit } from '../ir/unit.ts';
import { usesOf, type Use } from '../ir/uses.ts';
import { argument } from '../values/arguments.ts';
import { calleeOf } from '../values/callee.ts';
import type { Program } from '../values/program.ts';
import { search } from './search.ts';

export interface Derived {
  readonly ids: ReadonlySet<ValueId>;
  readonly uses: readonly Use[];
}

/** The result of a call, and what its error-first callback receives. */
export function outcomesOf(program: Program, unit: FileUnit, call: CallEvent): readonly ValueId[] {
  return [call.result, ...callbackParameters(program, unit, call, -1).slice(1)];
}

/** The parameters of the function at an argument position, if it is declared in this file. */
export function callbackParameters(program: Program, unit: FileUnit, call: CallEvent, at: number): readonly ValueId[] {
  const callback = argument(program, { unit, call }, at);
  if (callback?.is !== 'function' || callback.unit !== unit) return [];
  return unit.function(callback.function)?.parameters.map(({ value }) => value) ?? [];
}

/** Everything computed from the values: through operators, methods, `then`, fields and the functions of the file. */
export function derivedFrom(program: Program, unit: FileUnit, starts: readonly ValueId[]): Derived {
  const index = usesOf(program, unit);
  const { visited } = search(starts, {
    next: (id) => [...(index.get(id) ?? []).flatMap((use) => successors(program, unit, use)), ...fieldReads(unit, id)],
  });
  const ids = new Set(visited);
  return { ids, uses: [...ids].flatMap((id) => index.get(id) ?? []) };
}

/** Whether a derived value is tested, negated or compared. */
export function isTested(unit: FileUnit, { ids, uses }: Derived): boolean {
  return (
    uses.some(({ as }) => as === 'test') ||
    unit.index.comparisons.some(({ event }) => ids.has(event.value)) ||
    unit.facts.values.some((value) => (isNegation(value) ? ids.has(value.operand) : value.kind === 'choice' && ids.has(value.test ?? -1)))
  );
}

function successors(program: Program, unit: FileUnit, use: Use): readonly ValueId[] {
  if ('by' in use) return [use.by];
  if (use.as === 'test') return [];
  if (use.as === 'return') {
    const callers = callersOf(program, { unit, function: use.function });
    return callers.filter((caller) => caller.unit === unit).map(({ call }) => call.result);
  }
  const { call } = use;
  if (use.as === 'callee') {
    return [call.result, ...(unit.callName(call) === 'then' ? callbackParameters(program, unit, call, 0) : [])];
  }
  const callee = calleeOf(program, { unit, call });
  if (callee.is === 'builtin' || callee.is === 'external') return [call.result];
  if (callee.is !== 'function' || callee.fn.unit !== unit) return [];
  const parameter = unit.function(callee.fn.function)?.parameters[use.index];
  return parameter === undefined ? [] : [parameter.value];
}

/** The reads of every field that the value is assigned to. */
function fieldReads(unit: FileUnit, id: ValueId): readonly ValueId[] {
  const reads: ValueId[] = [];
  for (const [object, writes] of unit.index.memberWrites) {
    for (const { property, event } of writes) {
      if (event.value !== id) continue;
      unit.facts.values.forEach((value, at) => {
        if (value.kind === 'member' && value.property === property && sameValue(unit, value.object, object)) reads.push(at);
      });
    }
  }
  return reads;
}
