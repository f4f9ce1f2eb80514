/** Recognises project functions that report a failure in their return value instead of throwing. A test of that value detects a failure. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { SUCCESS_FLAG } from '../../../link/heuristics/index.ts';
import { enclosuresOf, exitsOf, functionBody, isCatchClause, type Block, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineFunctionQuery, defineQuery } from '../../../link/query/index.ts';
import { callees, truthOf, type CallRef, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import { isLog } from '../../errors/index.ts';
import { asPrimitive, calleeReturnValues, everyCalleeIs } from '../conditions/expressions.ts';

/** Matches `load().catch(() => null)`, and a callee like `try { return await fetch(url); } catch { return null; }`. */
export function falsyResultMeansFailure(program: Program, ref: CallRef): boolean {
  if (ref.unit.methodName(ref.call) === 'catch') return catchHandlerReturnsFalsy(program, ref);
  return everyCalleeIs(program, ref, (fn) => returnsFalsyOnlyOnFailure(program, fn));
}

/** A handler such as `(error) => log.warn(error)` counts too, because logging returns nothing. */
function catchHandlerReturnsFalsy(program: Program, ref: CallRef): boolean {
  const [argument] = ref.call.arguments;
  const handler = argument && program.evaluate({ ...ref, id: argument.value });
  if (handler?.is !== 'function') return false;
  return calleeReturnValues(program, handler).every((id) => {
    const call = handler.unit.callOf(id);
    return isFalsyConstant(program, handler.unit, id) || (call !== undefined && isLog(program, handler.unit, call));
  });
}

const returnsFalsyOnlyOnFailure = defineQuery(
  (program: Program, { unit, function: fn }: FunctionValue): boolean => {
    const returns = returnsIn(functionBody(unit, fn));
    // An HTTP response is always truthy. Its body, or a database row, may be missing after a success.
    const isTruthy = (id: ValueId): boolean => isHttpResponse(program, { unit, id }) || truthOf(program.evaluate({ unit, id })) === true;
    return (
      returns.some(({ inCatch, value }) => inCatch && (value === undefined || isFalsyConstant(program, unit, value))) &&
      returns.every(({ inCatch, value }) => inCatch || (value !== undefined && isTruthy(value)))
    );
  },
  { initial: false, key: (_program, fn) => factsOf(fn) ?? fn },
);

function isFalsyConstant(program: Program, unit: FileUnit, id: ValueId): boolean {
  const constant = asPrimitive(program.evaluate({ unit, id }));
  return constant !== undefined && !constant;
}

export function isHttpResponse(program: Program, { unit, id }: Ref): boolean {
  const call = unit.callOf(id);
  if (call === undefined) return false;
  return callees(program, { unit, call }).every((callee) => callee.is === 'operation' && callee.library.category === 'http');
}

/** The returned values of a body, and whether each is returned from a catch clause. */
export function returnsIn(body: Block): readonly { readonly value: ValueId | undefined; readonly inCatch: boolean }[] {
  return exitsOf(body, ['return']).map((exit) => ({ value: exit.value, inCatch: enclosuresOf(body, exit).some(isCatchClause) }));
}

const ERROR_PROPERTIES = new Set(['error', 'err', 'cause', 'reason', 'message', 'errorMessage']);

/** Whether this property of the result is false exactly when the callee failed: `{ success: true }` or `{ success: false, error }`. */
export function returnsSuccessFlag(program: Program, ref: CallRef, property: string): boolean {
  return SUCCESS_FLAG.test(property) && everyCalleeIs(program, ref, (fn) => setsSuccessFlag(program, fn, property));
}

const setsSuccessFlag = defineFunctionQuery(
  (program: Program, { unit, function: fn, frame }: FunctionValue, name: string): boolean => {
    const results = returnsIn(functionBody(unit, fn)).flatMap(({ value, inCatch }) => {
      const literal = unit.value(value);
      const properties = literal?.kind === 'object' ? literal.members.filter((member) => member.kind === 'property') : [];
      const property = properties.find(({ key }) => key === name);
      const flag = property && program.evaluate({ unit, id: property.value, frame });
      const hasError = inCatch || properties.some(({ key }) => ERROR_PROPERTIES.has(key));
      return flag?.is === 'constant' ? [{ succeeded: Boolean(flag.value), hasError }] : [];
    });
    const failures = results.filter(({ succeeded }) => !succeeded);
    const returnsBothOutcomes = failures.length > 0 && failures.length < results.length;
    // Without an error, a false flag may be an ordinary result such as "not ready yet".
    return returnsBothOutcomes && failures.every(({ hasError }) => hasError);
  },
  { initial: false, variant: (_program, _fn, name) => name },
);
