/** Whether a reaction follows every failure of a request, or something first tells a refusal from a lost reply. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import {
  argumentIds,
  chainOf,
  conditionsKnownAt,
  contains,
  EXPRESSION,
  functionAndParents,
  isBefore,
  isExit,
  nodesIn,
  type ValueId,
} from '../../link/ir/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { precedes, sideEffectsOfCalls, stakeOf } from '../../models/side-effects/index.ts';
import { ANY_ERROR, followFailure, type FailureFlow, type UndecidedTest } from '../errors/index.ts';
import { isStoreWrite, type Reaction } from './reactions.ts';
import { pathFromSite, type Step } from './steps.ts';

/** `flow` must be that of `ANY_ERROR`, which decides no test of the error. `steps` are all those of the function. */
export function followsAnyFailure(program: Program, request: Step, { step, flow }: Reaction, steps: readonly Step[]): boolean {
  const path = pathFromSite(step);
  const visits = path.map(({ call }) => flow.steps.find(({ node }) => node === call));
  // A helper was entered, and the failure took another way through it.
  if (visits.some((visit, depth) => visit === undefined && visits[depth - 1]?.isFollowed === true)) return false;
  if (clientSelects(program, request) || helperRejects(flow, step) || steps.some((other) => asksProvider(program, other, step, flow)))
    return false;
  return flow.undecided
    .filter((test) => path.some((hop) => decides(test, hop)))
    .every((test) => isAboutOwnState(program, test, request, step));
}

/** The client throws for some failures, and returns for others. */
function clientSelects(program: Program, request: Step): boolean {
  const inner = pathFromSite(request).slice(1);
  const flow = inner.length === 0 ? undefined : followFailure(program, inner, undefined, ANY_ERROR);
  return flow?.rejects === true && flow.result !== undefined;
}

/** `assertDeclined(error)` before the reaction. */
function helperRejects({ rethrows }: FailureFlow, { site }: Step): boolean {
  return rethrows.some(
    ({ unit, node, inHelper }) =>
      inHelper !== undefined &&
      node.kind === 'call' &&
      isBefore(node, site.call) &&
      argumentIds(node).some((id) => unit.value(id)?.kind === 'caught'),
  );
}

function asksProvider(program: Program, other: Step, reaction: Step, { steps }: FailureFlow): boolean {
  if (isStoreWrite(other) || !precedes(other, reaction) || !steps.some(({ node }) => node === other.site.call)) return false;
  return other.effect.operation === 'read' && !['incidental', 'message'].includes(stakeOf(program, other));
}

/** The call is in an arm of the test, or after an arm that leaves. */
function decides({ unit, region }: UndecidedTest, hop: CallRef): boolean {
  if (unit !== hop.unit) return false;
  if (contains(region.span, hop.call.span)) return true;
  const isInSameFunction = functionAndParents(unit, hop.call.function).some(({ body }) => nodesIn(body).includes(region));
  return isInSameFunction && isBefore(region, hop.call) && nodesIn([region]).some(isExit);
}

/** `if (claimed.count === 1)` and `if (user)` say nothing about the provider. */
function isAboutOwnState(program: Program, { unit, frame, region, readsFailure }: UndecidedTest, request: Step, reaction: Step): boolean {
  const test = region.kind === 'branch' ? region.test : region.subject;
  const { ids } = sourcesOf(unit, test, { edges: EXPRESSION, barrier: (value) => value.kind === 'result' || 'binding' in value });
  return ids.every((id) => {
    const value = unit.value(id);
    if (value?.kind === 'caught' || value?.kind === 'parameter') return !readsFailure;
    if (value !== undefined && 'binding' in value)
      return !readsFailure && unit === request.site.unit && flagAdmits(id, request.site, reaction.site);
    const call = unit.callOf(id);
    if (
      call === undefined ||
      (unit === request.site.unit && call.function === request.site.call.function && isBefore(call, request.site.call))
    )
      return true;
    const { effects } = sideEffectsOfCalls(
      program,
      chainOf(program, unit, call).map((one) => ({ unit, frame, call: one })),
    );
    return effects.length > 0 ? effects.every(isStoreWrite) : !readsFailure && call.used !== 'awaited';
  });
}

/** `debited = true` before the request admits `if (debited)`. `sent = true` there rules out `if (!sent)`. */
function flagAdmits(flag: ValueId, request: CallRef, { unit, call }: CallRef): boolean {
  const value = unit.value(flag);
  const writes = value !== undefined && 'binding' in value ? unit.binding(value.binding)?.writes : undefined;
  const last = unit.value(writes?.findLast((write) => isBefore(write, request.call))?.value);
  if (last?.kind !== 'constant')
    return last !== undefined && !conditionsKnownAt(unit, call).some((atom) => atom.value === flag && !atom.truth);
  return conditionsKnownAt(unit, call).some((atom) => atom.value === flag && atom.truth === Boolean(last.value));
}
