/** Decides whether code examines the kind of an error. Such code is assumed to separate permanent errors from transient ones. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { CONTROLLER_ABORT, ERROR_CLASSIFIER, ERROR_CODE_NAME, ERROR_KIND_FIELD, SUCCESS_CODE } from '../../../link/heuristics/index.ts';
import { contains, functionBody, functionsWithin, nodesIn, operands } from '../../../link/ir/index.ts';
import type { CompareEvent, FileUnit, FunctionId, Node, Span, ValueId } from '../../../link/ir/index.ts';
import { calleeText, lastSegment, valueName } from '../../../link/values/index.ts';
import { dependsOnError } from './error-dependence.ts';

/** Searches the function and its nested functions. `within` restricts the search to one span. */
export function distinguishesErrorKinds(unit: FileUnit, id: FunctionId, within?: Span): boolean {
  const isInScope = (node: Node): boolean => within === undefined || ('span' in node && contains(within, node.span));
  const nodes = functionsWithin(unit, id).flatMap((fn) => nodesIn(functionBody(unit, fn)));
  return nodes.some((node) => isInScope(node) && examinesErrorKind(unit, node));
}

function examinesErrorKind(unit: FileUnit, node: Node): boolean {
  switch (node.kind) {
    case 'call': // `isRetryable(error)` or `bail(error)`. `controller.abort()` only ends one attempt, whatever its error.
      return ERROR_CLASSIFIER.test(calleeText(unit, node)) && !CONTROLLER_ABORT.test(calleeText(unit, node));
    case 'compare':
      return comparesErrorKind(unit, node);
    case 'branch':
      return testsRetryableFlag(unit, node.test) || passesErrorCodeToCall(unit, node.test);
    case 'switch': // `switch (error.code)`
      return ERROR_KIND_FIELD.test(lastSegment(valueName(unit, node.subject)));
    default:
      return false;
  }
}

/** Matches `error instanceof TimeoutError` and `status === 404`. `status !== 200` detects a failure, but not its kind. */
function comparesErrorKind(unit: FileUnit, { operator, left, right }: CompareEvent): boolean {
  // `instanceof Error` only narrows the type, and holds for every kind of error.
  if (operator === 'instanceof') return valueName(unit, right) !== 'Error';
  const isKindField = (id: ValueId): boolean => ERROR_KIND_FIELD.test(lastSegment(valueName(unit, id)));
  return (isKindField(left) && !isSuccessCode(unit, right)) || (isKindField(right) && !isSuccessCode(unit, left));
}

/** 300 is included because `status < 300` is a test for success. */
function isSuccessCode(unit: FileUnit, id: ValueId): boolean {
  const code = unit.value(id);
  if (code?.kind !== 'constant') return false;
  return typeof code.value === 'number' ? code.value >= 200 && code.value <= 300 : SUCCESS_CODE.test(String(code.value));
}

/** Matches `error.isRetryable` and its negation. */
function testsRetryableFlag(unit: FileUnit, test: ValueId): boolean {
  const value = unit.value(test);
  return ERROR_CLASSIFIER.test(valueName(unit, value?.kind === 'unary' ? value.operand : test));
}

/** Matches a condition that contains a call such as `inRange(error.statusCode, 400, 500)`. */
function passesErrorCodeToCall(unit: FileUnit, test: ValueId): boolean {
  return flowsFrom(unit, test, {
    edges: ['choice', 'unary'],
    matches: (value) => operands(unit.facts, value, ['argument']).some((argument) => readsErrorCode(unit, argument)),
  }).found;
}

/** Matches `error.statusCode` and `get(error, 'response.statusCode')`. */
function readsErrorCode(unit: FileUnit, id: ValueId): boolean {
  if (!dependsOnError(unit, id)) return false;
  const getter = unit.callOf(id);
  if (getter === undefined) return ERROR_CODE_NAME.test(lastSegment(valueName(unit, id)));
  return getter.arguments.some((argument) => {
    const path = unit.value(argument.value);
    return path?.kind === 'constant' && ERROR_CODE_NAME.test(lastSegment(String(path.value)));
  });
}
