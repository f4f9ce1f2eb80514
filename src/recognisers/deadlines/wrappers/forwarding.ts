/**
 * Recognises wrappers: project functions whose parameters decide the timeout of a request or client inside them, such as
 * `(url, init) => fetch(url, init)`. The timeout is then evaluated once for each caller.
 */
import type { ClientOperation } from '../../../catalog/schema.ts';
import { callsWithin, type CallEvent, type FileUnit, type FunctionFacts, type FunctionId } from '../../../link/ir/index.ts';
import { defineQuery, upToLimit } from '../../../link/query/index.ts';
import { callees, frameOfCall, hasBuiltinType, isParameterOf, mayRunInFrame } from '../../../link/values/index.ts';
import type { Callee, CallRef, FunctionValue, OperationCallee, ParameterValue, Program } from '../../../link/values/index.ts';
import { adoptedValue, adoptsClient } from '../clients/adoption.ts';
import { callOutcome } from '../clients/call-outcome.ts';
import { clientOutcome } from '../clients/client-outcome.ts';
import { isRemote } from '../model/callees.ts';
import { clientCreatedAt } from '../model/client.ts';
import { absentOutcome, type Outcome } from '../model/outcome.ts';
import { boundAround } from '../timers/bounds.ts';
import { writesDefault } from './written-defaults.ts';

/** A call in a wrapper's body whose timeout, or callee, comes from the wrapper's parameters. */
export interface Forwarded {
  readonly call: CallEvent;
  readonly unit: FileUnit;
  /** If `call` calls another wrapper, the forwarded call inside that one. */
  readonly inner?: Forwarded;
  /** The parameter that decides the timeout. Absent if the callee is the parameter: `(fetch) => fetch(url)`. */
  readonly parameter?: ParameterValue;
  /** That parameter holds an agent. */
  readonly isOfAgent?: boolean | undefined;
}

/** The forwarded calls of a function. Empty unless it is a wrapper. */
export function forwardedCalls(program: Program, unit: FileUnit, id: FunctionId): readonly Forwarded[] {
  const facts = unit.function(id);
  return facts === undefined || facts.parameters.length === 0 ? [] : forwardedIn(program, facts, unit);
}

const forwardedIn = defineQuery(
  (program: Program, { id }: FunctionFacts, unit: FileUnit): readonly Forwarded[] => {
    return callsWithin(unit, id).flatMap((call) => forwardedAt(program, { unit, call }, id));
  },
  { initial: [] },
);

function forwardedAt(program: Program, ref: CallRef, id: FunctionId): readonly Forwarded[] {
  const { unit, call } = ref;
  const [callee] = preferredCallees(callees(program, ref));
  if (callee?.is === 'parameter') return isParameterOf(callee.value, unit, id) ? [{ call, unit }] : [];
  if (callee?.is === 'operation') {
    const deciding = parameterInOutcome(directOutcome(program, ref, callee), unit, id);
    return deciding === undefined ? [] : [{ call, unit, ...deciding }];
  }
  if (callee?.is !== 'function') return [];
  const nested = forwardedCalls(program, callee.fn.unit, callee.fn.function).flatMap((inner) => {
    const resolved = resolveForCaller(program, ref, callee.fn, inner);
    const deciding = resolved && parameterInOutcome(resolved.outcome, unit, id);
    return deciding === undefined ? [] : [{ call, unit, inner, ...deciding }];
  });
  return upToLimit(nested, 'deadlines.forwardedCalls');
}

/** The request or client construction at the end of a chain of wrappers. */
export function innermostCall({ call, inner }: Forwarded): CallEvent {
  return inner === undefined ? call : innermostCall(inner);
}

/** The parameter that supplies this call's timeout or its callee. Undefined if the call is not forwarded by any wrapper. */
export function decidingParameter(program: Program, ref: CallRef): ParameterValue | undefined {
  const [callee] = preferredCallees(callees(program, ref));
  if (callee?.is === 'parameter') return isBuiltinMethod(callee.value) ? undefined : callee.value;
  const outcome = callee?.is === 'operation' ? directOutcome(program, ref, callee) : undefined;
  return outcome?.kind === 'parameter' ? outcome.value : undefined;
}

/** Whether the value is a method of a parameter with a built-in type: `name.trim` for `name: string`, `orders.map` for an array. */
function isBuiltinMethod(value: ParameterValue): boolean {
  return value.path.length === 1 && Number.isNaN(Number(value.path[0])) && hasBuiltinType(value);
}

/** Picks at most one callee. For `customFetch ?? fetch`, that is the library's function. */
function preferredCallees(candidates: readonly Callee[]): readonly Callee[] {
  const operations = candidates.filter((callee) => callee.is === 'operation');
  if (operations.length > 0) return operations.slice(0, 1);
  return candidates.length === 1 ? candidates : candidates.filter((callee) => callee.is === 'function').slice(0, 1);
}

/** The timeout of a request or a client construction. */
function directOutcome(program: Program, ref: CallRef, callee: OperationCallee): Outcome {
  if (isRemote(callee)) return callOutcome(program, ref, callee);
  if (callee.operation.is === 'client' && adoptsClient(program, ref, callee.operation.adopts))
    return adoptedOutcome(program, ref, callee.operation);
  const client = clientCreatedAt(ref, callee);
  return client?.facts === undefined ? absentOutcome : clientOutcome(program, client);
}

/** `(connection) => new Queue(name, { connection })`: callers decide, by passing a client or connection options. */
function adoptedOutcome(program: Program, ref: CallRef, { adopts, blocking }: ClientOperation): Outcome {
  const connection = adopts?.option === undefined || blocking === true ? undefined : adoptedValue(program, ref, adopts);
  return connection?.is === 'parameter'
    ? { kind: 'parameter', value: connection }
    : { kind: 'unknown', reason: 'it depends on the connection passed in' };
}

/** The parameter of function `id` that decides the outcome, if any. */
function parameterInOutcome(outcome: Outcome, unit: FileUnit, id: FunctionId): Pick<Forwarded, 'parameter' | 'isOfAgent'> | undefined {
  if (outcome.kind !== 'parameter' || !isParameterOf(outcome.value, unit, id)) return undefined;
  return { parameter: outcome.value, isOfAgent: outcome.isOfAgent };
}

/** The innermost call of a wrapper, evaluated with one caller's arguments. */
export interface ResolvedCall {
  readonly outcome: Outcome;
  readonly ref: CallRef;
  readonly callee: OperationCallee;
}

/** Evaluates a forwarded call of `fn` for one caller. A bound around the caller counts too: `race([getJson(url), timer])`. */
export function resolveForCaller(program: Program, caller: CallRef, fn: FunctionValue, forwarded: Forwarded): ResolvedCall | undefined {
  const resolved = resolveWithArguments(program, caller, fn, forwarded);
  if (resolved === undefined) return undefined;
  const bound = isRemote(resolved.callee) ? boundAround(program, caller.unit, caller.call) : undefined;
  if (bound !== undefined) return { ...resolved, outcome: bound };
  const { parameter, call } = forwarded;
  const isFilledIn =
    resolved.outcome.kind === 'absent' && parameter !== undefined && writesDefault(program, parameter, call, resolved.callee);
  return isFilledIn ? { ...resolved, outcome: { kind: 'unknown', reason: 'the helper writes a default into its options' } } : resolved;
}

function resolveWithArguments(program: Program, caller: CallRef, fn: FunctionValue, forwarded: Forwarded): ResolvedCall | undefined {
  const frame = frameOfCall(program, fn, caller);
  if (frame === undefined) return undefined;
  const ref: CallRef = { unit: forwarded.unit, call: forwarded.call, frame };
  // `mayRunInFrame` is costly and most callbacks are not remote calls, so it is tested last.
  const [callee] = preferredCallees(callees(program, ref));
  if (forwarded.inner !== undefined) {
    return callee?.is === 'function' && mayRunInFrame(program, ref)
      ? resolveForCaller(program, ref, callee.fn, forwarded.inner)
      : undefined;
  }
  return callee?.is === 'operation' && mayRunInFrame(program, ref)
    ? { outcome: directOutcome(program, ref, callee), ref, callee }
    : undefined;
}
