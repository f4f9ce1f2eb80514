/** Branches on whether there is a transaction: `if (transaction) transaction.afterCommit(send); else send()`. */
import { TRANSACTION_HANDLE } from '../../link/heuristics/index.ts';
import { GuardSearch, guardsUpTo, withoutNegation, type FileUnit, type FunctionId, type ValueId } from '../../link/ir/index.ts';
import { defineLocalQuery } from '../../link/query/index.ts';
import { truthOf, valueName, type Abstract, type CallRef, type Program } from '../../link/values/index.ts';
import type { Step } from '../../models/summaries/index.ts';

/**
 * Whether the call is guarded by a test that there is no transaction. Inside a transaction the handle is assumed to be present, unless the
 * arguments on the call path decide the test.
 */
export function runsOnlyOutsideTransaction(program: Program, { unit, call, frame }: Step): boolean {
  if (frame === undefined || !noTransactionGuards(unit).finds(call, frame.function)) return false;
  return guardsUpTo(unit, call, frame.function).some(
    ({ test, wanted }) => testsForNoTransaction(unit, test, wanted) && truthOf(program.evaluate({ unit, id: test, frame })) === undefined,
  );
}

const noTransactionGuards = defineLocalQuery(
  (unit: FileUnit): GuardSearch => new GuardSearch(unit, ({ test, wanted }) => testsForNoTransaction(unit, test, wanted)),
);

/** Matches `if (!trx) trx = await db.transaction()`. A caller that skips the opening has passed in a transaction, unless it is the root client. */
export function opensOnlyIfAbsent(program: Program, { unit, call, frame }: CallRef, root: FunctionId): boolean {
  return guardsUpTo(unit, call, root).some(
    ({ test, wanted }) =>
      (testsForNoTransaction(unit, test, wanted) || lacksHandle(program, unit, test, wanted)) &&
      !isRootClient(program.evaluate({ unit, id: withoutNegation(unit.facts, test, wanted)[0], frame })),
  );
}

/** `new PrismaClient()` or `knex(options)` itself, and nothing that is derived from it. */
function isRootClient(value: Abstract): boolean {
  return (
    value.is === 'library' &&
    !value.injected &&
    value.creation !== undefined &&
    value.from?.creation === undefined &&
    value.from?.injected !== true
  );
}

/** Matches the else branch of `manager ? work(manager) : source.transaction(work)` by the database type of `manager`, not its name. */
function lacksHandle(program: Program, unit: FileUnit, condition: ValueId, isTrue: boolean): boolean {
  const [test, wanted] = withoutNegation(unit.facts, condition, isTrue);
  const value = wanted ? undefined : program.evaluate({ unit, id: test });
  return value?.is === 'library' && value.injected && value.library.category === 'database';
}

function testsForNoTransaction(unit: FileUnit, condition: ValueId, isTrue: boolean): boolean {
  const [test, wanted] = withoutNegation(unit.facts, condition, isTrue);
  return !wanted && TRANSACTION_HANDLE.test(valueName(unit, test).split('.').at(-1) ?? '');
}
