/** Recognises failures that are reported outside their handler: by a later test, by an earlier handler or by every caller. */
import { callersOf } from '../../../link/callgraph/index.ts';
import { flowsFrom, mentions } from '../../../link/dataflow/index.ts';
import { exitsOf, EXPRESSION, functionBody, innerBlocks, isNegation, isRegion, methodCalls, nodesIn } from '../../../link/ir/index.ts';
import type { Block, CallEvent, FileUnit, Node, Value, ValueId } from '../../../link/ir/index.ts';
import { argument, calleeText, effectOf, type CallRef, type Program } from '../../../link/values/index.ts';
import type { ReachedCall } from '../../../models/calls/index.ts';
import type { Handler } from '../handler.ts';
import { responseInterceptorsIn } from '../propagation/interceptors.ts';
import { responseStatus } from '../outcome/classify.ts';
import { isNamedAsLookup } from '../outcome/lookups.ts';
import { isNullishText } from '../outcome/plain-values.ts';
import { containsLog, usesError } from '../propagation/reporting.ts';
import { isLog } from '../flow/logging.ts';
import { UNDEFINED, type Known } from '../flow/model.ts';
import { FailureState, truthOf } from '../flow/state.ts';

/** `{}` in place of a response. Other fields stay unknown, because a real result may lack them too. */
const EMPTY_REPLY: Known = { is: 'object', fields: ['status', 'statusCode', 'ok'].map((field) => [field, UNDEFINED]) };

/** Whether a statement counts as a report. */
type Reports = (program: Program, unit: FileUnit, node: Node) => boolean;

/** `const order = await load().catch(() => null); if (!order) throw new Unavailable();` */
export function isReportedByLaterTest(program: Program, { unit, fn, results }: Handler): boolean {
  return results.size > 0 && reportsMissingResult(program, unit, fn.body, results, reportsAnyFailure);
}

/** `try { return await primary(); } catch (error) { log(error); } try { return await backup(); } catch {}`: the second handler. */
export function followsLoggedAttempt(program: Program, { unit, fn: { body }, success, tryBlock = success }: Handler): boolean {
  const previous = body[body.findIndex((node) => node.kind === 'try' && node.block === tryBlock) - 1];
  if (previous?.kind !== 'try' || previous.catch === undefined) return false;
  const { body: block, parameter: error } = previous.catch;
  return (usesError(unit, error, nodesIn(block)) || containsLog(program, unit, block)) && exitsOf(block, ['return', 'throw']).length === 0;
}

/** `client.interceptors.response.use(pass, (error) => { log(error); throw error; })` beside the creation of the client. */
export function isLoggedByInterceptor(program: Program, { callee }: ReachedCall): boolean {
  if (callee.on?.creation === undefined) return false;
  const { unit, call: creation } = callee.on.creation;
  return responseInterceptorsIn(unit).some(({ call, client: id }) => {
    const client = program.evaluate({ unit, id });
    const onError = client.is === 'library' && client.creation?.call === creation ? argument(program, { unit, call }, 1) : undefined;
    return (
      onError?.is === 'function' &&
      functionBody(onError.unit, onError.function).some((node) => node.kind === 'call' && isLog(program, onError.unit, node))
    );
  });
}

/** Every caller is like `if (!(await exists(id))) throw …`. For `null` not every throw counts, since it may mean "not found". */
export function allCallersFailOn(program: Program, handler: Handler, fallback: string | undefined): boolean {
  if (fallback !== 'false' && fallback !== '{}' && !isNullishText(fallback)) return false;
  const reports = fallback === 'false' ? reportsAnyFailure : isAction(program, handler) ? failsUnspecifically : sendsServerError;
  const callers = likelyCallers(program, handler);
  return (
    callers.length > 0 &&
    callers.every(({ unit, call }) =>
      fallback === '{}'
        ? reportsEmptyReply(program, { unit, call })
        : reportsMissingResult(program, unit, functionBody(unit, call.function), valuesHoldingResult(unit, call), reports),
    )
  );
}

/** `const { status } = await load(); if (status !== 200) throw …` */
function reportsEmptyReply(program: Program, { unit, call }: CallRef): boolean {
  const state = new FailureState(unit);
  for (const result of valuesHoldingResult(unit, call)) state.set(result, EMPTY_REPLY);
  const nodes = nodesIn(functionBody(unit, call.function));
  const optional = nodes.flatMap((node) => (node.kind === 'branch' ? [nodesIn(node.then)] : [])).filter((arm) => !arm.includes(call));
  return nodes.some((node) => {
    if (node.kind !== 'branch' || node.form !== 'if' || optional.some((arm) => arm.includes(node))) return false;
    const truth = truthOf(state.valueOf(node.test));
    const readsField = flowsFrom(unit, node.test, { edges: EXPRESSION, matches: (_, id) => state.carriedBy(id) === UNDEFINED }).found;
    return readsField && truth !== undefined && alwaysReports(program, unit, truth ? node.then : node.else, reportsAnyFailure);
  });
}

/** A function that only creates or sends something looks nothing up, so its `null` means that it failed. */
function isAction(program: Program, { fn, remoteCalls }: Handler): boolean {
  return !isNamedAsLookup(fn) && remoteCalls.every(({ ref, callee }) => effectOf(program, ref, callee) === 'write');
}

/** A 5xx status or `throw new Error(…)`. An error of another class, such as `Unauthorized`, blames the outage on something else. */
function failsUnspecifically(program: Program, unit: FileUnit, node: Node): boolean {
  const error = node.kind === 'throw' ? unit.callOf(node.value) : undefined;
  return error === undefined ? sendsServerError(program, unit, node) : calleeText(unit, error) === 'new Error';
}

/** Without resolved callers, method calls of the same name in this file: `Orders.exists()` for `Orders.exists = function () {…}`. */
function likelyCallers(program: Program, { unit, fn }: Handler): readonly CallRef[] {
  const resolved = callersOf(program, { unit, function: fn.id });
  return resolved.length > 0 || fn.name === undefined ? resolved : methodCalls(unit, fn.name).map(({ call }) => ({ unit, call }));
}

/** `if (!result) report();` or `if (result) {…} else report();` */
function reportsMissingResult(program: Program, unit: FileUnit, body: Block, results: ReadonlySet<ValueId>, reports: Reports): boolean {
  return nodesIn(body).some((node) => {
    if (node.kind !== 'branch' || node.form !== 'if') return false;
    if (testsForAbsence(unit, node.test, results)) return alwaysReports(program, unit, node.then, reports);
    return mentions(unit, node.test, results) && alwaysReports(program, unit, node.else, reports);
  });
}

/** A report under a further condition is about something else. */
function alwaysReports(program: Program, unit: FileUnit, block: Block, reports: Reports): boolean {
  const isInside = (inner: Block): boolean => alwaysReports(program, unit, inner, reports);
  return block.some(
    (node) => reports(program, unit, node) || (isRegion(node) && node.kind !== 'branch' && innerBlocks(node).some(isInside)),
  );
}

/** `!row`, `row === undefined`, `rows.length === 0`, `!row || !row.ok` */
function testsForAbsence(unit: FileUnit, test: ValueId, results: ReadonlySet<ValueId>): boolean {
  return flowsFrom(unit, test, {
    edges: ['choice'],
    barrier: (value) => value.kind === 'choice' && value.operator !== '||',
    matches: (value) => {
      if (isNegation(value)) return mentions(unit, value.operand, results);
      const sides = value.kind === 'binary' && ['==', '==='].includes(value.operator) ? [value.left, value.right] : [];
      return sides.some((id) => mentions(unit, id, results)) && sides.some((id) => isNullishOrZero(unit.value(id)));
    },
  }).found;
}

function isNullishOrZero(value: Value | undefined): boolean {
  return value?.kind === 'undefined' || (value?.kind === 'constant' && (value.value === null || value.value === 0));
}

function reportsAnyFailure(program: Program, unit: FileUnit, node: Node): boolean {
  return node.kind === 'throw' || (node.kind === 'call' && isLog(program, unit, node)) || sendsServerError(program, unit, node);
}

/** `res.status(503)`, `Response.json(body, { status: 503 })` */
function sendsServerError(program: Program, unit: FileUnit, node: Node): boolean {
  if (node.kind !== 'call') return false;
  const options = node.arguments.length === 2 ? argument(program, { unit, call: node }, 1) : undefined;
  const option = options?.is === 'object' ? program.property(options, 'status') : undefined;
  const statusInOptions = option?.is === 'constant' ? Number(option.value) : undefined;
  const status = responseStatus(program, { unit, call: node }) ?? statusInOptions;
  return status !== undefined && status >= 500;
}

/** The call's result, and its variable in `const [found, other] = await Promise.all([exists(id), load()])`. */
function valuesHoldingResult(unit: FileUnit, { result }: CallEvent): ReadonlySet<ValueId> {
  const destructured = unit.facts.values.flatMap((element, id) => {
    if (element.kind !== 'member') return [];
    const tuple = unit.value(element.object);
    const list = tuple?.kind === 'awaited' ? unit.value(unit.callOf(tuple.value)?.arguments[0]?.value) : undefined;
    return list?.kind === 'array' && list.elements[Number(element.property)]?.value === result ? [id] : [];
  });
  return new Set([result, ...destructured]);
}
