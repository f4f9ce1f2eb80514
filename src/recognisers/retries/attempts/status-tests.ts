/**
 * Decides what a test of an HTTP status shows when it evaluates to `truth`.
 * The result is true if the request failed, false if it succeeded, and undefined if either is possible.
 */
import { FAILURE_STATUS_LIST } from '../../../link/heuristics/index.ts';
import { argumentId, rootOf, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { asNumber, effectOf, libraryCalleeOf, type Program } from '../../../link/values/index.ts';
import { evaluateElements } from '../../../models/keywords/index.ts';
import { asStatusRead, isAsyncResult, producingCall } from '../conditions/call-results.ts';
import { asPropertyRead, impliesEqual, isEqualityOperator, type Expression, type PropertyRead } from '../conditions/expressions.ts';
import { compareNumbers } from '../iterations/numbers.ts';
import { statusCodeAt } from './failure-values.ts';

type Comparison = Pick<Expression<'binary'>, 'left' | 'operator' | 'right'>;

const SAMPLE_SUCCESSES = [200, 201, 204];
const SAMPLE_FAILURES = [400, 404, 429, 500, 503];

/** Matches `response.status >= 500` and `response.status !== 200`, by trying sample statuses in the comparison. */
export function statusComparisonFails(program: Program, unit: FileUnit, test: Comparison, truth: boolean): boolean | undefined {
  const status = asStatusRead(unit, test.left);
  let code = status && statusCodeAt(program, unit, test.right);
  if (status === undefined || code === undefined || !canReportFailure(program, unit, status)) return undefined;
  if (code === 202 && isResponseToWrite(program, unit, status.object)) code = 200;
  // A caller that expects exactly 200 or 201 treats every other status as a failure.
  if ((code === 200 || code === 201) && isEqualityOperator(test.operator)) return !impliesEqual(test.operator, truth);
  const satisfiesTest = (sample: number): boolean => compareNumbers(test.operator, sample, code) === truth;
  const maySucceed = SAMPLE_SUCCESSES.some(satisfiesTest);
  const mayFail = SAMPLE_FAILURES.some(satisfiesTest) || (code >= 400 && satisfiesTest(code));
  return maySucceed === mayFail ? undefined : mayFail;
}

/** 202 Accepted is a success for a write. For a read it means "not ready yet". */
function isResponseToWrite(program: Program, unit: FileUnit, response: ValueId): boolean {
  const request = producingCall(unit, response);
  const callee = request && libraryCalleeOf(program, request);
  return request !== undefined && callee !== undefined && effectOf(program, request, callee) !== 'read';
}

/** Matches `[502, 503].includes(response.status)` and `RETRYABLE.has(response.status)`. An unresolved list is classified by its name. */
export function statusLookupFails(program: Program, unit: FileUnit, call: CallEvent, truth: boolean): boolean | undefined {
  const method = asPropertyRead(unit, call.callee);
  if (method?.property !== 'includes' && method?.property !== 'has') return undefined;
  const status = asStatusRead(unit, argumentId(call, 0));
  if (status === undefined || !canReportFailure(program, unit, status)) return undefined;
  const codes = numbersIn(program, unit, method.object);
  const listsSuccesses = codes?.some((code) => code < 300) === true;
  if (listsSuccesses) return !truth;
  const listsFailures = codes?.every((code) => code >= 400) ?? FAILURE_STATUS_LIST.test(unit.identifier(method.object) ?? '');
  return truth && listsFailures ? true : undefined;
}

/** The numbers in `[502, 503]`, in `new Set([502, 503])`, or in a parameter's default of either form. */
function numbersIn(program: Program, unit: FileUnit, id: ValueId): readonly number[] | undefined {
  const source = rootOf(unit.facts, id, ['fallback']);
  const list = program.evaluate({ unit, id: source });
  if (list.is === 'array') return evaluateElements(program, list.ref).flatMap((element) => asNumber(element) ?? []);
  const call = unit.callOf(source);
  const elements = call?.construct === true ? call.arguments[0] : undefined;
  return elements && numbersIn(program, unit, elements.value);
}

/** Whether the client reports failures in this property of its response. If the catalog does not say, any asynchronous result may. */
export function canReportFailure(program: Program, unit: FileUnit, { object: response, property }: PropertyRead): boolean {
  const request = producingCall(unit, response);
  const operation = request && libraryCalleeOf(program, request)?.operation;
  const failureProperties = operation?.is === 'remote-call' ? operation.failureIn : undefined;
  return failureProperties?.includes(property) ?? isAsyncResult(unit, response);
}
