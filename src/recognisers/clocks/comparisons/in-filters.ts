/** Finds the range conditions in the filters of ORMs and document stores, such as `{ updatedAt: { $gt: since } }`. */
import { COMPARISON_FUNCTION, COMPARISON_KEY, COMPARISON_SUFFIX } from '../../../link/heuristics/index.ts';
import { argumentId, argumentIds, arrayElements, callsNamed, literalProperty } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ObjectMember, Span, ValueId } from '../../../link/ir/index.ts';
import { lastSegment } from '../../../link/values/index.ts';
import { assignedFieldsIn, literalFieldsIn, type FieldWrite } from '../code/fields.ts';
import { accessedProperty, literalText } from '../code/values.ts';

interface RangeBound {
  /** The value that the column is compared with. */
  readonly value: ValueId;
  /** True for `column > value` and `>=`, false for `column < value` and `<=`. */
  readonly isLowerBound: boolean;
  /** Whether an equal value is excluded. */
  readonly isStrict: boolean;
}

/** A comparison of a column with a value, which the data store evaluates. */
export interface QueryCondition extends RangeBound {
  readonly span: Span;
  /** The filter object, builder call or query string that contains the condition. */
  readonly container: ValueId;
  /** The name of the column. */
  readonly column: string;
  /** The path before the column: `lock.` for `'lock.expiresAt'`. */
  readonly pathPrefix?: string;
  /** The whole query string, if the condition is written in one. Interpolations appear as `?`. */
  readonly text?: string;
}

const COMBINATORS = new Set(['or', '$or', 'Or', 'not', '$not', 'Not']);

export function isStrictOperator(operator: string): boolean {
  return !/=|[gl]te$|equal/i.test(operator);
}

export function filterConditionsIn(unit: FileUnit): readonly QueryCondition[] {
  return [
    ...literalFieldsIn(unit).flatMap((field) => [...operatorConditions(unit, field), ...suffixConditions(field)]),
    ...callsNamed(unit, ['gt', 'gte', 'lt', 'lte']).flatMap((call) => functionConditions(unit, call)),
    ...assignedFieldsIn(unit).flatMap((field) => assignedConditions(unit, field)),
  ];
}

/** Matches `{ lockedAt: { lt: value } }`, and for a JSON column `{ meta: { path: ['lockedAt'], lt: value } }`. */
function operatorConditions(unit: FileUnit, { key, value, span, container }: FieldWrite): readonly QueryCondition[] {
  return rangeBounds(unit, value).map((bound) => {
    const jsonField = literalText(unit, arrayElements(unit, literalProperty(unit, value, 'path'))?.at(-1));
    return { span, container, column: jsonField ?? lastSegment(key), pathPrefix: key.slice(0, key.lastIndexOf('.') + 1), ...bound };
  });
}

/** Matches `{ createdAt_gt: value }`. */
function suffixConditions({ key, value, span, container }: FieldWrite): readonly QueryCondition[] {
  if (!key.includes('_')) return [];
  // The initial is `g` for `gt` and `gte`, and `l` for `lt` and `lte`.
  const [, column, operatorInitial] = COMPARISON_SUFFIX.exec(key) ?? [];
  return column === undefined
    ? []
    : [{ span, container, column, value, isLowerBound: operatorInitial === 'g', isStrict: isStrictOperator(key) }];
}

/** Matches Drizzle's `lt(jobs.lockedAt, value)`. */
function functionConditions(unit: FileUnit, call: CallEvent): readonly QueryCondition[] {
  const column = accessedProperty(unit, argumentId(call, 0));
  const value = argumentId(call, 1);
  if (column === undefined || value === undefined) return [];
  return [
    {
      span: call.span,
      container: call.result,
      column,
      value,
      isLowerBound: unit.callName(call).startsWith('g'),
      isStrict: isStrictOperator(unit.callName(call)),
    },
  ];
}

/** Matches `filter.updatedAt = { $gt: value }`. */
function assignedConditions(unit: FileUnit, { key, value, span, container }: FieldWrite): readonly QueryCondition[] {
  return rangeBounds(unit, value).map((bound) => ({ span, container, column: lastSegment(key), ...bound }));
}

/** The bounds in the filter of one column: `{ $gt: value }`, `{ [Op.gt]: value }` or `MoreThan(value)`. */
function rangeBounds(unit: FileUnit, id: ValueId): readonly RangeBound[] {
  const filter = unit.value(id);
  if (filter?.kind === 'object') return filter.members.flatMap((member) => boundsOfMember(unit, member));
  const call = unit.callOf(id);
  const value = argumentId(call, 0);
  if (call === undefined || value === undefined) return [];
  const name = unit.callName(call);
  if (name === 'Or' || name === 'Not') return combinedBounds(unit, name, argumentIds(call));
  const direction = COMPARISON_FUNCTION.exec(name)?.[1];
  return direction === undefined ? [] : [{ value, isLowerBound: direction.toLowerCase() !== 'less', isStrict: isStrictOperator(name) }];
}

function boundsOfMember(unit: FileUnit, member: ObjectMember): readonly RangeBound[] {
  if (member.kind !== 'property' && member.kind !== 'computed') return [];
  const name = member.kind === 'property' ? member.key : (accessedProperty(unit, member.key) ?? '');
  if (COMBINATORS.has(name)) return combinedBounds(unit, name, [member.value]);
  const operator = COMPARISON_KEY.exec(name)?.[1];
  return operator === undefined
    ? []
    : [{ value: member.value, isLowerBound: operator.startsWith('g'), isStrict: isStrictOperator(operator) }];
}

/** Matches `{ [Op.or]: [null, { [Op.lt]: value }] }`, `Or(IsNull(), LessThan(value))` and `{ $not: { $gt: value } }`. */
function combinedBounds(unit: FileUnit, combinator: string, filters: readonly ValueId[]): readonly RangeBound[] {
  const bounds = filters.flatMap((id) => arrayElements(unit, id) ?? [id]).flatMap((id) => rangeBounds(unit, id));
  return /not/i.test(combinator)
    ? bounds.map((bound): RangeBound => ({ ...bound, isLowerBound: !bound.isLowerBound, isStrict: !bound.isStrict }))
    : bounds;
}
