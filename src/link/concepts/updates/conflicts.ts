/** Whether the code notices that a conditional write met a conflict. */
import type { ValueId } from '../../../extract/file-facts.ts';
import { forwardSlice, mentions } from '../../dataflow/index.ts';
import { directCalls } from '../../ir/calls.ts';
import { methodName } from '../../ir/chain.ts';
import { functionBody } from '../../ir/enclosing.ts';
import { nodesIn } from '../../ir/nodes.ts';
import { evaluatorAt } from '../../summaries/side-effects/results/miss-expressions.ts';
import { isPostgrestQuery } from '../../summaries/side-effects/statements/postgrest.ts';
import { isResultUsed } from '../../summaries/side-effects/results/result-use.ts';
import { EMPTY, memberOf, REJECTED, truthOf, type MissValue } from '../../summaries/side-effects/results/miss-values.ts';
import { claimOf } from '../../summaries/side-effects/results/miss.ts';
import type { SideEffect } from '../../summaries/side-effects/side-effect.ts';
import { lastOfChain } from '../../summaries/waited.ts';
import type { CallRef } from '../../values/abstract.ts';
import type { Program } from '../../values/program.ts';
import { isLog } from '../errors/index.ts';

/** A conditional write that matches nothing loses its own update, unless it throws or its result is used. */
export function noticesConflict(program: Program, site: CallRef, effect: SideEffect | undefined): boolean {
  if (effect === undefined || effect.callee.name === 'save') return true;
  const { miss } = claimOf(program, { effect, hops: [] });
  if (miss === REJECTED) return true;
  const last = lastOfChain(effect.ref.unit, effect.ref.call);
  const result = last.used === 'returned' ? { ...site, call: lastOfChain(site.unit, site.call) } : { ...effect.ref, call: last };
  // A wrapper or a `then` callback may turn the driver's result into a boolean.
  const isDriverResult = miss === EMPTY && result.call === last && methodName(result.unit, last) !== 'then';
  if (!isResultUsed(program, result) || isOnlyLogged(program, result)) return false;
  if (isPostgrestQuery(effect.callee) && result.call === last) return readsMissFromResponse(program, result, miss);
  return !usesOnlyTruthyParts(program, result, isDriverResult) && !(isDriverResult && throwsOnlyOnSuccess(result));
}

/** After a miss, PostgREST's `error` is usually null and its `data` an empty list. Testing their truth then reveals nothing. */
function readsMissFromResponse(program: Program, { unit, call }: CallRef, miss: MissValue): boolean {
  const usesOf = (id: ValueId) => forwardSlice(program, unit, id, { edges: ['same'] }).ends;
  return usesOf(call.result).some((use) => {
    if (use.as !== 'object') return true;
    const member = memberOf(miss, String(use.property));
    if (use.property === 'error' && truthOf(member) === false) return false;
    return usesOf(use.by).some(({ as }) => member !== EMPTY || (as !== 'test' && as !== 'operand'));
  });
}

/** `log.info({ updated: result.count })` */
function isOnlyLogged(program: Program, { unit, call }: CallRef): boolean {
  const { ends } = forwardSlice(program, unit, call.result, { edges: ['same', 'object', 'part', 'property'] });
  return ends.length > 0 && ends.every((use) => use.as === 'argument' && isLog(program, unit, use.call));
}

/** `if (result.count === 1) throw new Conflict()`: every test of the result throws in the arm that a miss does not take. */
function throwsOnlyOnSuccess({ unit, call }: CallRef): boolean {
  const afterMiss = evaluatorAt({ unit, claim: call, promise: undefined, known: new Map([[call.result, EMPTY]]) }, new Map());
  const tests = nodesIn(functionBody(unit, call.function))
    .filter((node) => node.kind === 'branch')
    .filter(({ form, test }) => form === 'if' && mentions(unit, test, new Set([call.result])));
  return tests.length > 0 && tests.every((branch) => truthOf(afterMiss(branch.test)) === false && branch.then.at(-1)?.kind === 'throw');
}

/** `result.acknowledged` is true after a miss too. So are `result` and `result.rows`, if the driver gives an object or a list. */
function usesOnlyTruthyParts(program: Program, { unit, call }: CallRef, isTruthy: boolean): boolean {
  const { ends } = forwardSlice(program, unit, call.result, {
    edges: ['same'],
    follow: (use) => (use.as === 'object' && memberOf(EMPTY, String(use.property)) === EMPTY ? [use.by] : undefined),
  });
  const revealsMiss = ends.some((use) => {
    if (use.as === 'object') return truthOf(memberOf(EMPTY, String(use.property))) !== true;
    const testsTruth = use.as === 'test' || (use.as === 'operand' && unit.facts.values[use.by]?.kind === 'unary');
    return !(testsTruth && isTruthy);
  });
  return ends.length > 0 && !revealsMiss;
}

/** After a conflict, `exec()` throws in node-redis and gives null in ioredis. */
export function usesResultOfExec(program: Program, { unit, call }: CallRef): boolean {
  return directCalls(unit, call.function)
    .filter((one) => methodName(unit, one) === 'exec' && one.span[1] >= call.span[1])
    .some((exec) => isResultUsed(program, { unit, call: exec }));
}
