/** May a hook of a client make a retried write safe, by giving it a key or by stopping its retry? */
import type { RetryFacts } from '../../../catalog/schema.ts';
import { factsOf } from '../../../link/callgraph/index.ts';
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentIds, callsWithin, contains, type CallEvent, type ValueId } from '../../../link/ir/index.ts';
import type { Abstract, FunctionValue, Program } from '../../../link/values/index.ts';
import { evaluateElements } from '../../../models/keywords/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { isKeyName, memberRef } from '../../../models/side-effects/index.ts';
import { isPartOfLogging } from '../../errors/index.ts';
import { hasThrowStatement } from '../attempts/failure-propagation.ts';
import { readsProperty } from './library-rules.ts';

type HookTest = (program: Program, hook: FunctionValue) => boolean;

/** A hook that is unresolved counts, and so do options that may hold one. */
export function hooksMayProtectWrite(program: Program, { hooks }: RetryFacts, options: Abstract): boolean {
  const someHook = (path: string, test: HookTest): boolean => {
    const { open, written } = lookUpOption(program, options, path);
    const listed = written.flatMap(({ value }) => (value.is === 'array' ? evaluateElements(program, value.ref) : [value]));
    return open || listed.some((hook) => hook.is !== 'function' || test(program, hook));
  };
  if (hooks === undefined) return false;
  return hooks.request.some((path) => someHook(path, mayChangeRequest)) || hooks.retry.some((path) => someHook(path, doesMoreThanLog));
}

function mayChangeRequest(program: Program, hook: FunctionValue): boolean {
  return touchesRetry(hook) || namesKeyHeader(program, hook) || handsRequestOn(program, hook);
}

function doesMoreThanLog(program: Program, hook: FunctionValue): boolean {
  return hasThrowStatement(hook) || readsProperty(hook, 'stop') || touchesRetry(hook) || callsBesideLogs(program, hook).length > 0;
}

/** `options.retry = 0` or `options.retry.limit = 0`. */
function touchesRetry(hook: FunctionValue): boolean {
  const writes = [...hook.unit.index.memberWrites.values()].flat();
  return readsProperty(hook, 'retry') || writes.some((write) => write.function === hook.function && write.property === 'retry');
}

/** `{ ...headers, 'Idempotency-Key': id }` or `headers.set(KEY_HEADER, id)`. */
function namesKeyHeader(program: Program, hook: FunctionValue): boolean {
  const { unit } = hook;
  const span = factsOf(hook)?.span;
  const literals = unit.facts.values.flatMap((value, id) => (value.kind === 'object' && span && contains(span, value.span) ? [id] : []));
  return [...literals, ...callsWithin(unit, hook.function).flatMap((call) => argumentIds(call))]
    .map((id) => program.evaluate({ unit, id }))
    .some((value) => (value.is === 'constant' ? isKeyName(value.value) : memberRef(program, value, isKeyName) !== undefined));
}

/** `addKey(request)`, unlike `request.headers.set(…)` and got's `next(options)`. */
function handsRequestOn(program: Program, hook: FunctionValue): boolean {
  const isFromParameter = (ids: readonly ValueId[]): boolean =>
    flowsFrom(hook.unit, ids, { edges: ['member'], matches: (value) => value.kind === 'parameter' && value.function === hook.function })
      .found;
  return callsBesideLogs(program, hook).some((call) => isFromParameter(argumentIds(call)) && !isFromParameter([call.callee]));
}

function callsBesideLogs(program: Program, { unit, function: id }: FunctionValue): readonly CallEvent[] {
  return callsWithin(unit, id).filter((call) => !isPartOfLogging(program, unit, call));
}
