/** The writes that add to a balance, credits or stock, or insert a payment or ledger row. */
import { flowsFromRef } from '../../link/dataflow/index.ts';
import { tokenise } from '../../link/heuristics/index.ts';
import { ALIAS, OPERATOR } from '../../link/ir/index.ts';
import type { ValueMove } from '../../link/program-facts.ts';
import { variableNamesOf, type Program, type Ref } from '../../link/values/index.ts';
import { arithmeticOf, isPaymentTable, isStatistic, moneyInNames, valueHeldIn, valueMovedByInsert } from '../../models/money/index.ts';
import {
  columnsOfNewRow,
  databaseFunctionOf,
  incrementsOf,
  isNoise,
  normaliseColumnName,
  passedValue,
  tableNameOf,
  valueMovedBy,
  type SideEffect,
} from '../../models/side-effects/index.ts';
import { originsOf } from '../updates/index.ts';
import { isEventRecord, isInStore, type Step } from './work.ts';

/** In a payment callback, `isCallback`, any row with an amount records the payment. */
export function valueMovedAt(program: Program, step: Step, isCallback: boolean): ValueMove | undefined {
  const { effect } = step;
  const { operation, callee, resource } = effect;
  if (operation === 'read' || operation === 'delete' || !isInStore(step)) return undefined;
  // An unresolved table is named by a place.
  const table = tableNameOf(effect)?.replace(/^(?:.*:.*|_)/, '') ?? '';
  const procedure = databaseFunctionOf(program, effect);
  if (isStatistic(procedure ?? resource.key?.pattern ?? table) || isNoise(program, step)) return undefined;
  if (procedure !== undefined) return valueMovedBy(program, effect) && { kind: 'call', target: procedure };
  if (callee.library.category === 'cache')
    return valueMovedBy(program, effect) && { kind: 'change', target: resource.key?.pattern ?? step.name };
  if (operation === 'insert') {
    return !isEventRecord(step) && insertsPayment(program, effect, table, isCallback) ? { kind: 'insert', target: table } : undefined;
  }
  // `UPDATE accounts SET usd = usd + amount`
  const getsAmount = (column: string): boolean =>
    valueHeldIn('amount', table) === 'balance' &&
    effect.assignments.some(
      (one) =>
        one.column === column &&
        one.values.some(({ unit, id }) => [unit.identifier(id), ...variableNamesOf(unit, id)].some((name) => isAmount(name))),
    );
  const holdsValue = ({ column }: { readonly column: string }): boolean =>
    (valueHeldIn(column, table) !== undefined || column === 'amount' || getsAmount(column)) && !isStatistic(column);
  const [moved] = [
    ...incrementsOf(program, effect)
      .filter(holdsValue)
      .map(({ column, isDecrease }) => ({ column, kind: isDecrease ? ('subtract' as const) : ('add' as const) })),
    ...effect.assignments
      .filter(holdsValue)
      .flatMap(({ column, values }) =>
        values.flatMap((value) => sumWithStored(program, value, column) ?? []).map((kind) => ({ column, kind })),
      ),
  ];
  return moved && { kind: moved.kind, target: table === '' ? moved.column : `${table}.${moved.column}` };
}

const isAmount = (name = ''): boolean => tokenise(name).includes('amount');

function insertsPayment(program: Program, insert: SideEffect, table: string, isCallback: boolean): boolean {
  if (insert.repeated === 'idempotent' || table === '') return false;
  if (valueMovedByInsert(table) !== undefined) return true;
  const columns = columnsOfNewRow(program, insert);
  // A table of transactions may be about something other than money.
  if (columns.length === 0) return isPaymentTable(table) && moneyInNames(table) !== undefined;
  return (isCallback || isPaymentTable(table)) && columns.some(({ name }) => isAmount(name));
}

/** `user.credits += n`, or `credits: held + n` where `held` was read from that column. */
function sumWithStored(program: Program, start: Ref, column: string): 'add' | 'subtract' | undefined {
  const assigned = start.unit.index.memberWrites
    .get(start.id)
    ?.find(({ property, event }) => property === column && /^[+-]=$/.test(event.operator));
  if (assigned !== undefined) return assigned.event.operator === '+=' ? 'add' : 'subtract';
  const field = normaliseColumnName(column.split('.').at(-1) ?? '');
  let found: 'add' | 'subtract' | undefined;
  flowsFromRef(start, {
    edges: [...ALIAS, ...OPERATOR, 'receiver', 'argument'],
    follow: (value, ref) => (value.kind === 'parameter' ? [passedValue(ref)] : undefined),
    matches: (value, ref) => {
      const call = ref.unit.callOf(ref.id);
      const sum = arithmeticOf(value.kind === 'binary' ? value.operator : ref.unit.callName(call));
      if (sum === undefined || sum === 'multiply') return false;
      // The sum of a column over other rows is the same each time.
      if (originsOf(program, ref).some(({ path }) => !path.includes('_sum') && path.some((name) => normaliseColumnName(name) === field)))
        found = sum;
      return found !== undefined;
    },
  });
  return found;
}
