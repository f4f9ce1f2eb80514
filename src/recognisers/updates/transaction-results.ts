/** Values that leave a transaction as the result of its callback. */
import { TRANSACTION_RUNNER } from '../../link/heuristics/index.ts';
import { functionArguments, rootOf } from '../../link/ir/index.ts';
import { returnsOf, type Program, type Ref } from '../../link/values/index.ts';

/** `card` for `await db.transaction(async (tx) => { …; return card; })`. Empty for any other value. */
export function transactionResults(program: Program, ref: Ref): readonly Ref[] {
  const { unit } = ref;
  const call = unit.callOf(rootOf(unit.facts, ref.id, ['awaited']));
  if (call === undefined || !TRANSACTION_RUNNER.test(unit.callName(call))) return [];
  return functionArguments(unit, call)
    .flatMap((id) => unit.function(id) ?? [])
    .flatMap((callback) => returnsOf(program, callback))
    .flatMap(({ value: id }) => (id === undefined ? [] : { ...ref, id }));
}
