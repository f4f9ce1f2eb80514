/** The syntax of text that is built from parts: templates, `+`, `+=` and `join`. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { withoutCommentsIfSql } from '../sql/comments.ts';
import { STARTS_WITH_DATA_VERB } from '../sql/statement-start.ts';
import { arrayElements } from './literals.ts';
import { callsOnReceiver, defineLookup } from './lookups.ts';
import type { FileUnit } from './unit.ts';
import { usesIn } from './uses.ts';

/** The call `` tag`…` `` of a template. */
export const tagsOf = defineLookup<ValueId, CallEvent>(({ calls }, add) => {
  for (const call of calls) if (call.tagged) add(call.arguments[0]?.value ?? -1, call);
});

/** Whether the leftmost text of the expression begins with a verb of SQL. */
export function startsStatement(unit: FileUnit, start: ValueId): boolean {
  for (let id = start; ;) {
    const first = firstPart(unit, id);
    if (typeof first === 'string') return STARTS_WITH_DATA_VERB.test(`${withoutCommentsIfSql(first)} `);
    if (first === undefined || first >= id) return false;
    id = first;
  }
}

function firstPart(unit: FileUnit, id: ValueId): string | ValueId | undefined {
  const value = unit.value(id);
  if (value?.kind === 'constant') return String(value.value);
  if (value?.kind === 'template') return value.quasis[0]?.trim() === '' ? value.parts[0] : value.quasis[0];
  if (value?.kind === 'binary') return value.operator === '+' ? value.left : undefined;
  if (value?.kind === 'merge') return value.values[0];
  return value?.kind === 'result' ? firstPartOfCall(unit, unit.call(value.call)) : undefined;
}

function firstPartOfCall(unit: FileUnit, call: CallEvent | undefined): ValueId | undefined {
  if (call === undefined || call.tagged) return call?.arguments[0]?.value;
  const callee = unit.callee(call);
  return callee?.kind === 'member' && callee.property === 'join' ? arrayElements(unit, callee.object)?.[0] : undefined;
}

/** The fullest statement of this file that a piece of text may become part of. */
export function statementAround(unit: FileUnit, piece: ValueId): ValueId | undefined {
  const around = new Set([piece]);
  for (const id of around) for (const whole of builtFrom(unit, id)) around.add(whole);
  const isPassed = (id: ValueId): boolean =>
    usesIn(unit)
      .get(id)
      ?.some(({ as }) => as === 'argument' || as === 'property') === true;
  return [...around].findLast((id) => isPassed(id) && startsStatement(unit, id));
}

function builtFrom(unit: FileUnit, id: ValueId): readonly ValueId[] {
  const joined = callsOnReceiver(unit, id).flatMap((call) => (unit.methodName(call) === 'join' ? call.result : []));
  const containers = (usesIn(unit).get(id) ?? []).flatMap((use) => {
    if (use.as === 'same' || use.as === 'part' || use.as === 'element') return use.by;
    const callee = use.as === 'argument' ? unit.callee(use.call) : undefined;
    return callee?.kind === 'member' && callee.property === 'push' ? callee.object : [];
  });
  return [...joined, ...containers];
}

/** The calls `list.push(…)`, in source order. */
export function pushesTo(unit: FileUnit, list: ValueId): readonly CallEvent[] {
  return callsOnReceiver(unit, list).filter((call) => unit.methodName(call) === 'push');
}
