/** Finds the code that sends a request again after it fails, within one file. */
import { callbackEdgeOf, callersInFile, functionOf } from '../../../link/callgraph/index.ts';
import { flowsFrom, flowsTo, search } from '../../../link/dataflow/index.ts';
import { RETRY_HELPER_NAME } from '../../../link/heuristics/index.ts';
import { ALIAS, alwaysLeaves, argumentIds, contains, enclosing, exitsOf, OBJECT, OPERATOR, sameValue } from '../../../link/ir/index.ts';
import type { Enclosure, FileUnit, FunctionId, LoopRegion, Span, TryRegion } from '../../../link/ir/index.ts';
import { callees, type CallRef, type Program } from '../../../link/values/index.ts';

/** The loop or function that runs again after the call fails, around the call or one of its callers. */
export function repeatedCode(program: Program, { unit, call: request }: CallRef): Span | undefined {
  let repeated: Span | undefined;
  search([request], {
    matches: (call) => {
      const isRerun = isRetriedFunction(program, unit, call.function) || recursesOnFailure(program, { unit, call });
      repeated = isRerun ? unit.function(call.function)?.span : repeatingLoop(program, { unit, call })?.span;
      return repeated !== undefined;
    },
    next: (call) => {
      const fn = functionOf({ unit, call });
      return [callbackEdgeOf(fn), ...callersInFile(program, fn)].flatMap((edge) => edge?.call ?? []);
    },
  });
  return repeated;
}

/** `pRetry(send)`, `withRetry(() => …)`, `@Retryable()`. */
function isRetriedFunction(program: Program, unit: FileUnit, id: FunctionId): boolean {
  const decorators = (unit.function(id)?.decorators ?? []).map((decorator) => unit.callOf(decorator));
  return [unit.passedTo(id)?.call, ...decorators]
    .filter((call) => call !== undefined)
    .some(
      (call) =>
        RETRY_HELPER_NAME.test(unit.callName(call)) ||
        callees(program, { unit, call }).some((callee) => callee.is === 'operation' && callee.operation.is === 'retry'),
    );
}

/** `function send() { try { … } catch { return send(); } }` */
function recursesOnFailure(program: Program, ref: CallRef): boolean {
  return catchClausesAmong(enclosing(ref.unit, ref.call)).some(({ span }) =>
    callersInFile(program, functionOf(ref)).some(({ call }) => contains(span, call.span)),
  );
}

/** `while (waiting) { try { … } catch { log(); } }`, or the same with `.catch(…)`. */
function repeatingLoop(program: Program, ref: CallRef): LoopRegion | undefined {
  const enclosures = enclosing(ref.unit, ref.call);
  const continuesAfterFailure = (level: number): boolean =>
    hasCatchCallback(program, ref) ||
    catchClausesAmong(enclosures.slice(level)).some(({ body }) => !body.some(alwaysLeaves) || exitsOf(body, ['continue']).length > 0);
  return enclosures
    .flatMap(({ region }, level) => (region.kind === 'loop' && continuesAfterFailure(level) ? [region] : []))
    .findLast((loop) => !sendsEachItem(ref, loop));
}

/** Whether the call's own function handles its failure. */
export function isCaught(program: Program, ref: CallRef): boolean {
  return hasCatchCallback(program, ref) || catchClausesAmong(enclosing(ref.unit, ref.call)).length > 0;
}

function catchClausesAmong(enclosures: readonly Enclosure[]): readonly NonNullable<TryRegion['catch']>[] {
  return enclosures.flatMap(({ region, block }) => (region.kind === 'try' && region.block === block ? (region.catch ?? []) : []));
}

function hasCatchCallback(program: Program, { unit, call }: CallRef): boolean {
  return flowsTo(program, unit, call.result, {
    edges: ['same', 'object'],
    follow: (use) => (use.as === 'callee' ? [use.call.result] : undefined),
    matches: (use) => use.as === 'object' && use.property === 'catch',
  }).found;
}

/** `for (const user of users) post(url, user)`, or `post(url, users[i])` while `i < users.length`. Also a `for…in` that no success ends. */
function sendsEachItem({ unit, call }: CallRef, { form, body, over, test }: LoopRegion): boolean {
  if (form === 'for-in' && exitsOf(body, ['break', 'return']).length === 0) return true;
  return flowsFrom(unit, argumentIds(call), {
    edges: [...ALIAS, ...OPERATOR, ...OBJECT, 'member', 'argument', 'receiver'],
    matches: (sent, id) =>
      test === undefined
        ? sent.kind === 'element' && sent.of === over
        : flowsFrom(unit, test, {
            edges: [...ALIAS, ...OPERATOR],
            matches: (bound) => bound.kind === 'member' && bound.property === 'length' && sameValue(unit, bound.object, id),
          }).found,
  }).found;
}
