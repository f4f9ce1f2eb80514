/** Whether the code recovers from a colliding identifier: the store rejects the duplicate, and a loop tries again with a new reading. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { UNIQUENESS_MENTION } from '../../../link/heuristics/index.ts';
import { enclosing, EXPRESSION, nodesIn, stepsIn } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, TryRegion, ValueId } from '../../../link/ir/index.ts';
import { literalText } from '../code/values.ts';

/** Matches `for (;;) { try { return await insert(key(Date.now())); } catch (error) { if (error.code !== '23505') throw error; } }`. */
export function isRetriedOnCollision(unit: FileUnit, clockCall: CallEvent): boolean {
  const loop = enclosing(unit, clockCall)
    .map(({ region }) => region)
    .findLast((region) => region.kind === 'loop');
  // A loop over a list goes on to the next item, and the rejected item is lost.
  if (loop === undefined || loop.over !== undefined) return false;
  return nodesIn(loop.body)
    .filter((node) => node.kind === 'try')
    .some((attempt) => {
      const exitsOnSuccess = attempt.block.some(({ kind }) => kind === 'return' || kind === 'break');
      return exitsOnSuccess && repeatsOnDuplicate(unit, attempt);
    });
}

/** Whether the catch clause reaches the next iteration under a guard that says that the error is a duplicate key. */
function repeatsOnDuplicate(unit: FileUnit, attempt: TryRegion): boolean {
  // A step without a node is the end of the clause.
  const repeats = stepsIn(attempt.catch?.body ?? []).filter(({ node }) => node === undefined || node.kind === 'continue');
  return repeats
    .flatMap(({ passed: guards }) => guards)
    .some((guard) => {
      const test = unit.value(guard.value);
      const isInequality = test?.kind === 'binary' && test.operator.startsWith('!');
      const errorMatches = isInequality ? !guard.truth : guard.truth;
      return errorMatches && mentionsDuplicateKey(unit, guard.value);
    });
}

function mentionsDuplicateKey(unit: FileUnit, test: ValueId): boolean {
  return sourcesOf(unit, test, { edges: EXPRESSION }).ids.some((id) =>
    UNIQUENESS_MENTION.test(literalText(unit, id) ?? unit.identifier(id) ?? ''),
  );
}
