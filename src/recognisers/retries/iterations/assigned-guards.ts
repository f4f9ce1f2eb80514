/**
 * Recognises code that retries only once, because it assigns the property that its own guard reads.
 * `truth` is the outcome of the guard that leads to the retry.
 */
import { contains, functionBody, nodesIn, sameValue, type FileUnit, type MemberWrite, type ValueId } from '../../../link/ir/index.ts';
import { impliesEqual, isEqualityOperator, writesToProperty, type Expression } from '../conditions/expressions.ts';
import { isRepeated, type Iteration } from './iteration.ts';

/** Matches `if (!config._retried) { config._retried = true; return client(config); }`, if no assignment resets the flag. */
export function assignmentFlipsFlag(unit: FileUnit, property: string, truth: boolean, iteration: Iteration): boolean {
  const writes = writesToProperty(unit, property).filter(({ event }) => isRepeated(iteration, event.span));
  if (writes.every((write) => runsOnlyOnSuccess(unit, write))) return false;
  return writes.every(({ event }) => {
    const assigned = unit.value(event.value);
    return assigned?.kind === 'constant' && Boolean(assigned.value) !== truth;
  });
}

/** Matches `if (hub.host === mirror) throw error; hub.host = mirror;`. */
export function assignmentFlipsComparison(unit: FileUnit, test: Expression<'binary'>, truth: boolean, { body }: Iteration): boolean {
  const field = unit.value(test.left);
  const retriesWhileDifferent = isEqualityOperator(test.operator) && !impliesEqual(test.operator, truth);
  if (!retriesWhileDifferent || field?.kind !== 'member') return false;
  return writesToProperty(unit, field.property).some((write) => {
    const { value, span } = write.event;
    if (value === undefined || !sameValue(unit, write.object, field.object) || !isSameOperand(unit, value, test.right)) return false;
    // The assignment must be in the loop or, if there is no loop, in a function that contains the test.
    const assigningFunction = unit.function(write.function)?.span ?? span;
    const isInRetry = body === undefined ? contains(assigningFunction, test.span) : contains(body, span);
    return isInRetry && !runsOnlyOnSuccess(unit, write);
  });
}

/** Each occurrence of `undefined` or `null` has its own id, so `sameValue` alone would miss them. */
function isSameOperand(unit: FileUnit, a: ValueId, b: ValueId): boolean {
  const both = [unit.value(a), unit.value(b)];
  return (
    sameValue(unit, a, b) ||
    both.every((value) => value?.kind === 'undefined') ||
    both.every((value) => value?.kind === 'constant' && value.value === null)
  );
}

/** Matches the assignment in `try { await connect(); this.ready = true; } catch { … }`, which a failed attempt never reaches. */
function runsOnlyOnSuccess(unit: FileUnit, write: MemberWrite): boolean {
  return nodesIn(functionBody(unit, write.function)).some((node) => {
    if (node.kind !== 'try' || node.catch === undefined) return false;
    const nodes = nodesIn(node.block);
    const lastFailurePoint = nodes.findLastIndex(({ kind }) => kind === 'await' || kind === 'throw');
    return lastFailurePoint >= 0 && nodes.indexOf(write.event) > lastFailurePoint;
  });
}
