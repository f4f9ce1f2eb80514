/** Does an entry point reach a call on every valid request? Early returns that only reject a request do not make the call rarer. */
import { flowsFrom, Mentions } from '../../../link/dataflow/index.ts';
import { conditionsUpTo, enclosingCallbackCalls, parameterIds, rootOf } from '../../../link/ir/index.ts';
import type { CallEvent, Condition, FileUnit, FunctionId, ValueId } from '../../../link/ir/index.ts';
import type { CoordinationOnEntry } from '../../../link/program-facts.ts';
import { truthOf, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { isOperationalRoute, type Entry } from '../../../models/entries/index.ts';
import { stepsOf, type Outgoing, type Step } from '../../../models/summaries/index.ts';
import { isErrorReturn } from './error-returns.ts';

/** A call path from an entry point to a lock or a coordination service. */
export interface EntryPath {
  readonly entry: Entry;
  readonly handler: FunctionValue;
  /** The call in the handler at which the path starts. */
  readonly call: CallEvent;
  readonly path: Outgoing;
}

export function frequencyOf(program: Program, { entry, handler, call, path }: EntryPath): CoordinationOnEntry['reached'] {
  if (isOperationalRoute(entry)) return { kind: 'unknown', reason: 'its path suggests that the route is rarely called' };
  const inHandler = conditionsUpTo(handler.unit, call, handler.function).filter(
    (condition) => !validatesRequest(handler, condition) && !isErrorReturn(program, handler.unit, condition),
  );
  const inCallees = stepsOf(program, path)
    .filter((step) => step.call !== call)
    .flatMap((step) => undecidedConditions(program, step));
  return inHandler.length + inCallees.length === 0
    ? { kind: 'always' }
    : { kind: 'unknown', reason: 'it is reached only under a condition' };
}

/** The conditions of a call, without error returns and without those that the caller's arguments decide. */
function undecidedConditions(program: Program, { unit, call, frame }: Step): readonly Condition[] {
  return conditionsUpTo(unit, call, functionAroundCallbacks(unit, call)).filter((condition) => {
    const { test } = condition;
    const isDecided = frame !== undefined && test !== undefined && truthOf(program.evaluate({ unit, id: test, frame })) !== undefined;
    return !isDecided && !isErrorReturn(program, unit, condition);
  });
}

/** The first function around the call that is not passed to another call. */
function functionAroundCallbacks(unit: FileUnit, call: CallEvent): FunctionId {
  const moduleBody = 0;
  return (enclosingCallbackCalls(unit, call, moduleBody).at(-1) ?? call).function;
}

/** An early return that depends on the request alone: `if (!request.body.id) return;`. */
function validatesRequest({ unit, function: handler }: FunctionValue, { kind, test, function: id }: Condition): boolean {
  const mayReturnEarly = kind === 'left';
  if (!mayReturnEarly || test === undefined || id !== handler) return false;
  const dependsOnRequest = new Mentions(unit, parameterIds(unit, handler)).in(test);
  return dependsOnRequest && !dependsOnLookup(unit, test);
}

/** Whether the test depends on a call, to a cache for example. Methods of the request, such as `request.header()`, do not count. */
function dependsOnLookup(unit: FileUnit, test: ValueId): boolean {
  const isOnParameter = (call: CallEvent | undefined): boolean => unit.value(rootOf(unit.facts, call?.callee))?.kind === 'parameter';
  return flowsFrom(unit, test, {
    edges: ['unary', 'binary', 'choice', 'member'],
    matches: (value) => value.kind === 'awaited' || (value.kind === 'result' && !isOnParameter(unit.call(value.call))),
  }).found;
}
