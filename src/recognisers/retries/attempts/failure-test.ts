/** Decides whether a condition on a call's result shows that the call failed: `!response.ok`, `result instanceof Error`, `!lock`. */
import {
  ERROR_FIRST_PARAMETER,
  ERROR_TUPLE_HELPER,
  ERROR_VARIABLE,
  FAILURE_FIELD,
  PENDING_ERROR_CODE,
  RETRY_OUTCOME,
  REPLY_FLAG,
} from '../../../link/heuristics/index.ts';
import { atomsOf, isAwaited, type Atom, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { callees, variableNamesOf, type Program } from '../../../link/values/index.ts';
import { callIgnoringAwait, isAsyncResult, producingCall } from '../conditions/call-results.ts';
import { asPrimitive, asPropertyRead, impliesEqual, isEqualityOperator } from '../conditions/expressions.ts';
import type { Expression, Primitive, PropertyRead } from '../conditions/expressions.ts';
import { falsyResultMeansFailure, returnsSuccessFlag } from './failure-results.ts';
import { isErrorClass, isFailedState } from './failure-values.ts';
import { isLockAttempt } from './lock.ts';
import { isRetryPredicateCall, sourceCallsOf } from './retried-calls.ts';
import { canReportFailure, statusComparisonFails, statusLookupFails } from './status-tests.ts';

export interface TestOutcome {
  readonly kind: 'failed' | 'succeeded';
  /** The call tried to acquire a lock, so a failure means that the lock is held. */
  readonly contention: boolean;
}

function failedIf(hasFailed: boolean | undefined): TestOutcome | undefined {
  if (hasFailed === undefined) return undefined;
  return { kind: hasFailed ? 'failed' : 'succeeded', contention: false };
}

const FAILED = failedIf(true);

/** What follows when `test` evaluates to `truth`. Undefined if that shows neither failure nor success. */
export function outcomeOfTest(program: Program, unit: FileUnit, test: ValueId, truth: boolean): TestOutcome | undefined {
  const call = callIgnoringAwait(unit, test);
  if (call !== undefined && isRetryPredicateCall(unit, call)) return receivesResult(unit, call) ? failedIf(truth) : undefined;
  const value = unit.value(test);
  switch (value?.kind) {
    case 'binary':
      return comparisonOutcome(program, unit, value, truth);
    case 'member':
      return propertyOutcome(program, unit, test, truth);
    case 'result':
      return call && methodOutcome(program, unit, call, truth);
    case 'parameter':
      return isCallbackError(unit, value) ? failedIf(truth) : truthinessOutcome(program, unit, test, truth);
    case 'awaited':
    case 'merge':
      return truthinessOutcome(program, unit, test, truth);
    case 'choice':
      return everyAlternativeFails(program, unit, value, truth) ? FAILED : undefined;
    default:
      return undefined;
  }
}

/** Matches `switch (response.status) { case 503: … }` and `switch (result.ok) { case false: … }`. */
export function isFailureCase(program: Program, unit: FileUnit, subject: ValueId, label: ValueId): boolean {
  const flag = unit.value(label);
  if (flag?.kind === 'constant' && typeof flag.value === 'boolean')
    return propertyOutcome(program, unit, subject, flag.value)?.kind === 'failed';
  return statusComparisonFails(program, unit, { left: subject, operator: '===', right: label }, true) === true;
}

/** Matches `shouldRetry(response)` and `shouldRetry(response.status)`. */
function receivesResult(unit: FileUnit, call: CallEvent): boolean {
  return call.arguments.some(({ value: id }) => {
    const argument = unit.value(id);
    return isAsyncResult(unit, argument?.kind === 'member' ? argument.object : id);
  });
}

/** Matches `err` in the callback `(err, data) => …`. */
function isCallbackError(unit: FileUnit, parameter: Expression<'parameter'>): boolean {
  const fn = unit.function(parameter.function);
  const isCallback = fn?.name === undefined || unit.index.passedTo.has(parameter.function);
  return isCallback && parameter.index === 0 && ERROR_FIRST_PARAMETER.test(fn?.parameters[0]?.name ?? '');
}

/** Matches `status === 429 || status >= 500`. Either operand may be the true one, so both must show a failure. */
function everyAlternativeFails(program: Program, unit: FileUnit, { operator, options }: Expression<'choice'>, truth: boolean): boolean {
  const showsFailure = (atom: Atom): boolean => outcomeOfTest(program, unit, atom.value, atom.truth)?.kind === 'failed';
  return operator === (truth ? '||' : '&&') && options.every((option) => atomsOf(unit.facts, option, truth).some(showsFailure));
}

/** Matches `result.isErr()` and `[502, 503].includes(response.status)`. */
function methodOutcome(program: Program, unit: FileUnit, call: CallEvent, truth: boolean): TestOutcome | undefined {
  const method = unit.methodName(call);
  if (method === 'isErr' || method === 'isFailure') return failedIf(truth);
  return failedIf(method === 'isOk' ? !truth : statusLookupFails(program, unit, call, truth));
}

/** Matches `if (lock)`, and `if (result)` when the callee returns a falsy value only on failure. */
function truthinessOutcome(program: Program, unit: FileUnit, result: ValueId, isTruthy: boolean): TestOutcome | undefined {
  const producer = producingCall(unit, result);
  if (producer === undefined) return undefined;
  if (isLockAttempt(program, producer)) return { kind: isTruthy ? 'succeeded' : 'failed', contention: true };
  return falsyResultMeansFailure(program, producer) ? failedIf(!isTruthy) : undefined;
}

/** Matches `response.ok`, `result.error`, `result.errors.length` and `result.success`. */
function propertyOutcome(program: Program, unit: FileUnit, id: ValueId, isTruthy: boolean): TestOutcome | undefined {
  const read = asPropertyRead(unit, id);
  if (read === undefined) return undefined;
  if (REPLY_FLAG.test(read.property) && canReportFailure(program, unit, read)) return failedIf(!isTruthy);
  if (isErrorField(unit, read.property === 'length' ? read.object : id) || isErrorOfTuple(unit, id)) return failedIf(isTruthy);
  return isSuccessField(program, unit, read) ? failedIf(!isTruthy) : undefined;
}

/** Matches `response.error` and `response.data.error`. */
function isErrorField(unit: FileUnit, id: ValueId): boolean {
  const read = asPropertyRead(unit, id);
  return read !== undefined && FAILURE_FIELD.test(read.property) && isAsyncResult(unit, responseOfBody(unit, read.object));
}

/** Matches the success flag that a project function returns, and `body.success` of a response from outside the project. */
function isSuccessField(program: Program, unit: FileUnit, { object, property }: PropertyRead): boolean {
  const response = responseOfBody(unit, object);
  const producer = producingCall(unit, response);
  if (producer === undefined) return false;
  if (returnsSuccessFlag(program, producer, property)) return true;
  return REPLY_FLAG.test(property) && isAsyncResult(unit, response) && callees(program, producer).every(({ is }) => is !== 'function');
}

/** `response` for `response.data` and `response.body`. Any other value is returned unchanged. */
function responseOfBody(unit: FileUnit, id: ValueId): ValueId {
  const read = asPropertyRead(unit, id);
  return read?.property === 'data' || read?.property === 'body' ? read.object : id;
}

/** Matches `error` in `const [error, data] = await to(load())`. The variable's name is checked because some helpers put the data first. */
function isErrorOfTuple(unit: FileUnit, id: ValueId): boolean {
  const read = asPropertyRead(unit, id);
  if (read?.property !== '0' || !variableNamesOf(unit, id).some((name) => ERROR_VARIABLE.test(name))) return false;
  const producer = isAsyncResult(unit, read.object) ? producingCall(unit, read.object) : undefined;
  return producer !== undefined && ERROR_TUPLE_HELPER.test(unit.callName(producer.call));
}

function comparisonOutcome(program: Program, unit: FileUnit, test: Expression<'binary'>, truth: boolean): TestOutcome | undefined {
  const { left, operator, right } = test;
  if (operator === 'instanceof') {
    // `result instanceof Error`
    const isResult = isAsyncResult(unit, left) || producingCall(unit, left) !== undefined;
    return isResult && isErrorClass(program, unit, right) ? failedIf(truth) : undefined;
  }
  if (operator === 'in') {
    // `'error' in result`
    const key = unit.value(left);
    return key?.kind === 'constant' && FAILURE_FIELD.test(String(key.value)) && isAsyncResult(unit, right) ? failedIf(truth) : undefined;
  }
  if (equalsRetryOutcome(unit, test, truth)) return FAILED;
  return failedIf(statusComparisonFails(program, unit, test, truth)) ?? constantComparisonOutcome(program, unit, test, truth);
}

/** Matches `outcome === Outcome.Retry` and `verdict === 'retry'`, where the left side comes from an awaited call. */
function equalsRetryOutcome(unit: FileUnit, { left, operator, right }: Expression<'binary'>, truth: boolean): boolean {
  if (!isEqualityOperator(operator) || !impliesEqual(operator, truth)) return false;
  const literal = unit.value(right);
  const name = literal?.kind === 'constant' ? literal.value : asPropertyRead(unit, right)?.property;
  return RETRY_OUTCOME.test(String(name)) && sourceCallsOf(unit, left).some(isAwaited);
}

/** Matches a comparison of a result, or of one of its fields, with a constant. */
function constantComparisonOutcome(program: Program, unit: FileUnit, test: Expression<'binary'>, truth: boolean): TestOutcome | undefined {
  const { left, operator, right } = test;
  const constant = asPrimitive(program.evaluate({ unit, id: right }));
  if (operator === '>' && constant === 0) return propertyOutcome(program, unit, left, truth); // `result.errors.length > 0`
  if (constant === undefined || !isEqualityOperator(operator)) return undefined;
  const isEqual = impliesEqual(operator, truth);
  const field = unit.value(left);
  if (field?.kind !== 'member') return wholeResultOutcome(program, unit, left, constant, isEqual);
  // `response.ok === false` and `result.error !== null` are truthiness tests.
  if (constant === true || !constant) return propertyOutcome(program, unit, left, constant === true ? isEqual : !isEqual);
  if (typeof constant === 'string' && isFailedState(unit, left, constant, isEqual)) return FAILED;
  // `result.error.code === 'busy'` is a failure, but a code such as `authorization_pending` only means "not yet".
  const isErrorCode = isErrorField(unit, left) || isErrorField(unit, field.object);
  return isEqual && isErrorCode && !PENDING_ERROR_CODE.test(String(constant)) ? FAILED : undefined;
}

/** Matches `result === null` and `result === false`, and for a lock also Redis's replies `1` and `'OK'`. */
function wholeResultOutcome(
  program: Program,
  unit: FileUnit,
  result: ValueId,
  constant: Primitive,
  isEqual: boolean,
): TestOutcome | undefined {
  const producer = producingCall(unit, result);
  const isBooleanOrNull = typeof constant === 'boolean' || constant === null;
  if (producer === undefined || (!isBooleanOrNull && !isLockAttempt(program, producer))) return undefined;
  const isSuccessValue = constant === true || constant === 1 || constant === 'OK';
  return truthinessOutcome(program, unit, result, isSuccessValue === isEqual);
}
