/**
 * A fencing token protects a read and its write-back only if it is stored before or with the read. Otherwise the old holder can
 * still write between the new holder's read and write, and that update is lost.
 */
import { TOKEN_NAME } from '../../link/heuristics/index.ts';
import { isAfter } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { variableNamesOf, type CallRef, type Program, type Ref } from '../../link/values/index.ts';
import { isWaitedFor } from '../calls/index.ts';
import type { Certainty } from './holds/connections.ts';
import { alwaysCompletes, knownCallPath, mayPrecede } from './holds/hold-order.ts';
import { isProtectedByTransaction } from './holds/protection.ts';
import { pathOf } from './idempotency/effect-order.ts';
import { sideEffectsOfCalls, type ReachedEffects } from './reached.ts';
import type { SideEffect } from './side-effect.ts';
import { columnTestsOf, type ColumnTest } from './statements/column-tests.ts';
import { guardOfCondition } from './statements/conditions.ts';
import { readBehind } from './statements/earlier-read.ts';
import { isMemberPart, keyText } from './statements/key-text.ts';
import type { Access } from './statements/operation.ts';
import { selectorsOf } from './statements/selectors.ts';
import { normaliseColumnName, type StatementColumn } from './statements/statement.ts';
import { hasSameTable, mayBeSameStore } from './statements/store.ts';

/** Whether older holders are kept out from the read onwards. Undefined unless the write relies on `SET fence = $3 WHERE fence <= $3`. */
export function isReadFenced(program: Program, write: SideEffect, knownRead?: Access): Certainty | undefined {
  const token = write.guard === 'condition' ? columnTestsOf(program, write).find((test) => isTokenTest(program, write, test)) : undefined;
  const read = token && (knownRead ?? readOfData(program, write, token));
  if (token === undefined || read === undefined) return undefined;
  const otherGuard = guardOfCondition(program, write, token.column);
  const byTransaction = isProtectedByTransaction(program, write);
  if (otherGuard === 'condition' || byTransaction === 'yes') return undefined;
  const path = knownCallPath(read.ref);
  const { effects, complete } = effectsBefore(program, path);
  const stores = effects.filter(
    ({ effect: { resource, assignments } }) =>
      mayBeSameStore(resource, write.resource) && assignments.some(({ column }) => normaliseColumnName(column) === token.column),
  );
  const completes = (ref: CallRef): boolean => {
    const later = path.find(({ unit, call }) => unit === ref.unit && call.function === ref.call.function);
    return isWaitedFor(ref) && alwaysCompletes(ref.unit, ref.call, later?.call);
  };
  if (stores.some((one) => pathOf(one).every(completes) && raisesToken(program, one.effect, write, token))) return 'yes';
  const isAllVisible =
    complete && !effects.some(({ effect }) => effect.operation === 'unknown' && mayBeSameStore(effect.resource, write.resource));
  return stores.length === 0 && isAllVisible && otherGuard === 'none' && byTransaction === 'no' ? 'no' : 'maybe';
}

/** Whether the condition tests a fencing token. An operand read from the same table (`epoch < row.epoch + 1`) is a version instead. */
export function isTokenTest(program: Program, write: Access, { column, relation, stores, operand }: ColumnTest): boolean {
  if (relation !== 'below' || stores !== 'operand' || operand === undefined) return false;
  const names = [column, operand.unit.identifier(operand.id) ?? '', ...variableNamesOf(operand.unit, operand.id)];
  if (!names.some((name) => TOKEN_NAME.test(name))) return false;
  const source = readBehind(program, write, operand);
  return typeof source !== 'object' || !hasSameTable(source.resource, write.resource);
}

/** The read that supplies the written data. Skips the token column, which may come from its own read, such as `SELECT nextval(…)`. */
function readOfData(program: Program, write: Access, token: ColumnTest): Access | undefined {
  return write.assignments
    .filter(({ column, relative }) => !relative && normaliseColumnName(column) !== token.column)
    .flatMap(({ values }) => values.map((value) => readBehind(program, write, value)))
    .filter((read) => typeof read === 'object')
    .find(({ resource }) => hasSameTable(resource, write.resource));
}

/** The side effects of the earlier calls in each function on the path, and of wrappers such as `withLock(key, work)`. */
function effectsBefore(program: Program, path: readonly CallRef[]): ReachedEffects {
  const isLater = (ref: CallRef): boolean =>
    path.some(({ unit, call }) => unit === ref.unit && call.function === ref.call.function && isAfter(ref.call, call));
  const earlier = path.flatMap((ref) =>
    ref.unit
      .callsIn(ref.call.function)
      .filter((call) => mayPrecede(ref.unit, call, ref.call))
      .map((call) => ({ ...ref, call })),
  );
  return sideEffectsOfCalls(program, [...earlier, ...path.slice(1)], limits.updates.wrapperHops, isLater);
}

/** Whether `store` raises the token on the record that `write` selects, in a way that a late holder cannot use to lower it. */
function raisesToken(program: Program, store: Access, write: Access, { column, operand }: ColumnTest): boolean {
  const textOf = (ref: Ref | undefined): string | undefined => ref && keyText(program, ref).exact;
  const selected = selectorsOf(program, write).filter(({ name }) => normaliseColumnName(name) !== column);
  const isOtherRecord = selectorsOf(program, store).some(({ name, value }) =>
    selected.some((other) => other.name === name && ![other.value, askedFor(program, write, other)].map(textOf).includes(textOf(value))),
  );
  if (isOtherRecord) return false;
  return (
    store.assignments.some((one) => one.relative && normaliseColumnName(one.column) === column) ||
    columnTestsOf(program, store).some(
      (test) =>
        test.column === column && test.relation === 'below' && test.stores === 'operand' && textOf(test.operand) === textOf(operand),
    )
  );
}

/** For the selector `code: card.code`, the value that `card` was looked up by. */
function askedFor(program: Program, write: Access, { name, value }: StatementColumn): Ref | undefined {
  const read = value !== undefined && isMemberPart(keyText(program, value), name) ? readBehind(program, write, value) : undefined;
  return typeof read === 'object' ? selectorsOf(program, read).find((asked) => asked.name === name)?.value : value;
}
