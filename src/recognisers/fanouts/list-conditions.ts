/** Query conditions that match a column against a list: `{ id: { in: ids } }`, `inArray(users.id, ids)`. */
import { firstOf } from '../../base/first-of.ts';
import { foldOperands } from '../../link/dataflow/index.ts';
import { IN_LIST_METHOD, IN_LIST_OPERATOR, NON_NARROWING_KEY, PRIMARY_KEY_COLUMN } from '../../link/heuristics/index.ts';
import { argumentId, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { textOf } from '../../link/values/index.ts';
import { earlierCallsInChain } from './query-parts.ts';

export interface ListCondition {
  readonly list: ValueId;
  /** Whether the column is the primary key, so that each element matches at most one row. */
  readonly byId: boolean;
}

export function listConditionOf(unit: FileUnit, call: CallEvent): ListCondition | undefined {
  return firstOf(
    [call, ...earlierCallsInChain(unit, call)],
    (link) => comparedWithList(unit, link) ?? firstOf(link.arguments, ({ value }) => listConditionInFilter(unit, value)),
  );
}

/** `.whereIn('id', ids)`, `.where('id', 'in', ids)`, `inArray(users.id, ids)`. */
function comparedWithList(unit: FileUnit, { callee, arguments: [column, second, third] }: CallEvent): ListCondition | undefined {
  const hasInOperator = third !== undefined && textOf(unit.value(second?.value))?.toLowerCase() === 'in';
  const list = hasInOperator ? third : second;
  if (column === undefined || list === undefined || !(hasInOperator || IN_LIST_METHOD.test(unit.identifier(callee) ?? '')))
    return undefined;
  const value = unit.value(column.value);
  const name = value?.kind === 'constant' ? String(value.value) : (unit.identifier(column.value) ?? '');
  return { list: list.value, byId: PRIMARY_KEY_COLUMN.test(name) };
}

function listConditionInFilter(unit: FileUnit, filter: ValueId): ListCondition | undefined {
  return foldOperands<ListCondition>(unit, filter, ['argument', 'property'], (value, id, within) => {
    const call = unit.callOf(id);
    if (call !== undefined) {
      const conditions = NON_NARROWING_KEY.test(unit.callName(call)) ? [] : call.arguments;
      return comparedWithList(unit, call) ?? firstOf(conditions, (one) => within(one.value));
    }
    return firstOf(value.kind === 'object' ? value.members : [], (member) => {
      if (member.kind !== 'property' || NON_NARROWING_KEY.test(member.key)) return undefined;
      if (IN_LIST_METHOD.test(member.key) && member.key !== 'in') return listConditionInPair(unit, member.value);
      const list = inOperatorList(unit, member.value);
      return list === undefined ? within(member.value) : { list, byId: PRIMARY_KEY_COLUMN.test(member.key) };
    });
  });
}

/** `{ whereIn: ['id', ids] }`. */
function listConditionInPair(unit: FileUnit, id: ValueId): ListCondition | undefined {
  const pair = unit.value(id);
  const [column, list] = pair?.kind === 'array' ? pair.elements : [];
  return column && list && { list: list.value, byId: PRIMARY_KEY_COLUMN.test(textOf(unit.value(column.value)) ?? '') };
}

/** `{ in: ids }`, `{ $in: ids }`, `{ [Op.in]: ids }`, `In(ids)`. */
function inOperatorList(unit: FileUnit, id: ValueId): ValueId | undefined {
  const value = unit.value(id);
  const operator = unit.callOf(id);
  if (operator !== undefined && unit.callName(operator) === 'In') return argumentId(operator, 0);
  if (value?.kind !== 'object') return undefined;
  return firstOf(value.members, (member) => {
    const name = member.kind === 'property' ? member.key : member.kind === 'computed' ? unit.identifier(member.key) : undefined;
    return name !== undefined && IN_LIST_OPERATOR.test(name) && 'value' in member ? member.value : undefined;
  });
}
