/** Comparisons of two timestamps that do not order the events of different processes. */
import { CREATION_TIME, REQUESTED_POSITION } from '../../../link/heuristics/index.ts';
import { argumentId, functionBody, isDropped, isSameSyntax, nodesIn } from '../../../link/ir/index.ts';
import type { FileUnit, Node, ValueId } from '../../../link/ir/index.ts';
import { previousCallInChain, type Program } from '../../../link/values/index.ts';
import type { FieldRead } from '../../../models/clock/index.ts';
import { findChoices, nearestName, valueKind } from '../code/values.ts';
import type { Comparison } from '../comparisons/in-code.ts';
import { isEverSetFromClock, isSetByDatabase } from '../storage/timestamp-fields.ts';

/** Matches `if (row.at < first.at) first.at = row.at` and `a.at > b.at ? a.at : b.at`, which only compute a minimum or maximum. */
export function computesMinOrMax(unit: FileUnit, comparison: Comparison): boolean {
  const isOperand = (id: ValueId | undefined): boolean => [comparison.left, comparison.right].some((side) => isSameSyntax(unit, side, id));
  return (
    findChoices(unit, ({ test, options }) => test === comparison.value && isOperand(options[0])).length > 0 ||
    soleStatementsUnder(unit, comparison).some((node) => node.kind === 'write' && isOperand(node.value))
  );
}

/** Matches `if (row.at > best.at) best = row` in a loop, also with `byKey.set(row.key, row)` on a new Map. No write is rejected. */
export function picksFromList(unit: FileUnit, comparison: Comparison, records: readonly (ValueId | undefined)[]): boolean {
  const row = records.find((record) => valueKind(unit, record) === 'element');
  return (
    row !== undefined &&
    soleStatementsUnder(unit, comparison).some((node) => {
      if (node.kind === 'write') return node.value === row;
      return node.kind === 'call' && isDropped(node) && argumentId(node, 1) === row && previousCallInChain(unit, node)?.construct === true;
    })
  );
}

/** The statement of each `if (comparison) statement;` that has no `else`. */
function soleStatementsUnder(unit: FileUnit, comparison: Comparison): readonly Node[] {
  return nodesIn(functionBody(unit, comparison.function)).flatMap((node) =>
    node.kind === 'branch' && node.test === comparison.value && node.else.length === 0 && node.then.length === 1 ? node.then : [],
  );
}

/** Matches the process's own state (`this.updatedAt`) and a requested position in a list (`cursor.createdAt`). */
export function isOwnStateOrCursor(unit: FileUnit, field: FieldRead): boolean {
  return valueKind(unit, field.record) === 'this' || REQUESTED_POSITION.test(nearestName(unit, field.record));
}

/** Whether the database or an external service sets the field, so that the clocks of this program's processes play no part. */
export function isSetExternally(program: Program, unit: FileUnit, field: string): boolean {
  // ORMs set `createdAt` without a visible write. A bare `created` is typical of a payment provider's events.
  const isOrmCreationTime = CREATION_TIME.test(field) && field !== 'created';
  return isOrmCreationTime ? isSetByDatabase(program, unit, field) : !isEverSetFromClock(program, unit, field);
}
