/** Applies the claims and lookups of an attempt to a write that has no working idempotency key. */
import type { RepeatedEffect } from '../../../link/program-facts.ts';
import { defineFunctionQuery } from '../../../link/query/index.ts';
import type { CallRef, FunctionValue, Program } from '../../../link/values/index.ts';
import {
  bestDuplicateCheck,
  duplicateCheckOf,
  expectsDuplicates,
  hasFreshTarget,
  insertedColumns,
  insertsIntoUnnamedTable,
  isOnCompletionRecord,
  pathOf,
  precedes,
  runsInAttempt,
  separateClaimOf,
  sideEffectsOfFunction,
  withPipelined,
} from '../../../models/side-effects/index.ts';
import type { Attempt, ReachedEffect, ReachedEffects } from '../../../models/side-effects/index.ts';

/** `path` leads from the retried code to the write. `looksGuarded`: a condition on that path is named or shaped like a duplicate check. */
export function effectAfterChecks(
  program: Program,
  path: readonly CallRef[],
  attempt: Attempt,
  looksGuarded: boolean,
): Pick<RepeatedEffect, 'effect' | 'doubt' | 'unsafeAt'> {
  const found = writeAlong(program, path, attempt);
  const check = found === undefined ? 'none' : duplicateCheckOf(program, found.write, found.work, attempt);
  if (found !== undefined && check === 'stops') {
    return separateClaimOf(program, found.write, found.work, attempt) !== undefined
      ? { effect: 'write', doubt: 'checked', unsafeAt: 'claim' }
      : { effect: 'idempotent' };
  }
  if (check === 'recorded') return { effect: 'unknown' };
  if (check === 'broken' || !looksGuarded) return { effect: 'write' };
  const isDoubtful = check === 'doubtful' || (check === 'none' && found !== undefined && followsUnnamedInsert(program, found));
  return isDoubtful ? { effect: 'write', doubt: 'checked' } : { effect: 'unknown' };
}

/** An earlier insert stops the second attempt only if its table has a unique key, which cannot be looked up. */
function followsUnnamedInsert(program: Program, { write, work }: WriteInAttempt): boolean {
  return work.effects.some((earlier) => insertsIntoUnnamedTable(program, earlier.effect) && precedes(earlier, write));
}

/** Whether the write follows the insert of an operation's id that cannot stop it. */
export function followsBrokenClaim(program: Program, path: readonly CallRef[], attempt: Attempt): boolean {
  const found = writeAlong(program, path, attempt);
  const best = found && bestDuplicateCheck(program, found.write, found.work, attempt);
  if (best?.check !== 'broken' || best.by.effect.statement.verb !== 'insert') return false;
  const { effect } = best.by;
  return isOnCompletionRecord(best.by) || insertedColumns(program, effect).length === 1 || hasFreshTarget(program, effect, attempt);
}

/** Whether an insert only shares the handler of duplicate key errors with its claim, which commits separately. */
export function sharesOnlyHandler(program: Program, ref: CallRef, path: readonly CallRef[], attempt: Attempt): boolean {
  const found = expectsDuplicates(ref) ? writeAlong(program, path, attempt) : undefined;
  return found !== undefined && separateClaimOf(program, found.write, found.work, attempt) !== undefined;
}

interface WriteInAttempt {
  readonly write: ReachedEffect;
  readonly work: ReachedEffects;
}

function writeAlong(program: Program, path: readonly CallRef[], attempt: Attempt): WriteInAttempt | undefined {
  const [first] = path;
  // A claim in a step is replayed with its first result, so it stops nothing.
  if (first === undefined || attempt.by !== 'caller' || attempt.isReplayed !== undefined) return undefined;
  const fn: FunctionValue = { is: 'function', unit: first.unit, function: first.call.function, frame: first.frame };
  const work = withPipelined(fn.frame === undefined ? contextFreeWork(program, fn) : sideEffectsOfFunction(program, fn));
  // A claim before a retry loop is not made again.
  const effects = work.effects.filter(({ hops, effect }) => runsInAttempt(first.unit, (hops[0] ?? effect.ref).call, attempt));
  const write = effects.find(
    (reached) =>
      reached.effect.ref.call === path.at(-1)?.call && pathOf(reached).every((hop) => path.some(({ call }) => call === hop.call)),
  );
  return write && { write, work: { ...work, effects } };
}

const contextFreeWork = defineFunctionQuery((program: Program, fn: FunctionValue): ReachedEffects => sideEffectsOfFunction(program, fn), {
  initial: { effects: [], complete: false },
});
