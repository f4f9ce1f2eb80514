/** The tests in a filter callback that receives the fields of a row: `where((order) => order.status.eq('paid'))`. */
import { callsIncludingCallbacks, type ValueId } from '../../../link/ir/index.ts';
import type { FunctionValue } from '../../../link/values/index.ts';
import { argumentsAt } from './callback-uses.ts';
import type { StatementColumn } from './statement.ts';

/** Reads `order.total.gte(n)` and `fns.gte(order.total, n)`. */
export function fieldComparisons({ unit, function: id, frame }: FunctionValue): readonly StatementColumn[] {
  const fieldAt = (at: ValueId | undefined): string | undefined => {
    const member = unit.value(at);
    if (member?.kind !== 'member' || typeof member.property !== 'string') return undefined;
    const row = unit.value(member.object);
    return row?.kind === 'parameter' && row.function === id && row.index === 0 ? member.property : undefined;
  };
  return callsIncludingCallbacks(unit, id).flatMap((call): readonly StatementColumn[] => {
    const [first, second] = argumentsAt({ unit, call, frame });
    const receiver = fieldAt(unit.receiverId(call));
    const [name, value] = receiver === undefined ? [fieldAt(first?.id), second] : [receiver, first];
    if (name === undefined) return [];
    // `isNull()` has no operand, so the call stands for it.
    return [{ name, operator: unit.methodName(call), value: value ?? { unit, id: call.result, frame } }];
  });
}
