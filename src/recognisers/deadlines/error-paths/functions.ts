/** Where the rejection of a function goes: to its callers, and to the calls that receive it as a callback. */
import { ignoredHandlerPromises, isMemoiser, startupHooks } from '../../../catalog/index.ts';
import type { FunctionFacts, ValueId } from '../../../extract/file-facts.ts';
import { versionSatisfies } from '../../../link/bind/version-range.ts';
import { callersByName, callersOf, factsOf, unitsMentioning } from '../../../link/callgraph/callers.ts';
import { forwardSlice } from '../../../link/dataflow/index.ts';
import { DEFERS_CALLBACK, PROMISE_CHAIN_METHOD } from '../../../link/heuristics/callbacks.ts';
import { methodOf } from '../../../link/ir/chain.ts';
import { functionLiteral } from '../../../link/ir/literals.ts';
import { rootOf } from '../../../link/ir/operands.ts';
import { isPromiseClass } from '../../../link/ir/promise.ts';
import type { FileUnit } from '../../../link/ir/unit.ts';
import { defineLocalQuery } from '../../../link/query/query.ts';
import type { CallRef } from '../../../link/values/abstract.ts';
import { callees, libraryCalleeOf } from '../../../link/values/callee.ts';
import type { Program } from '../../../link/values/program.ts';
import { calledName, callOf, receiverOf, wordOf } from '../../../link/values/words.ts';
import { entriesIn } from '../../../models/entries/entries.ts';
import type { ErrorCarrier, Step } from './model.ts';

interface Argument extends CallRef {
  readonly index: number;
}

export function stepsOfFunction(program: Program, carrier: ErrorCarrier): readonly Step[] {
  const { unit, id } = carrier;
  const resultOf = (ref: CallRef): Step => ({ ...carrier, unit: ref.unit, kind: 'promise', id: ref.call.result });
  const local = forwardSlice(program, unit, id, { edges: ['same'] }).uses.flatMap((use) => {
    if (use.as === 'callee') return [resultOf({ unit, call: use.call })];
    return use.as === 'argument' ? stepsOfHost(program, carrier, { unit, ...use }) : [];
  });
  const fn = functionLiteral(unit, id);
  if (fn === undefined) return local.length > 0 ? local : ['known-error-path'];
  const { name } = fn;
  if (startupHooks.includes(name ?? '')) return ['handled-error'];
  const named = name === undefined ? [] : unitsMentioning(program, unit, name).flatMap((file) => argumentsByName(file).get(name) ?? []);
  const hosts = named.filter((passed) => {
    const value = program.evaluate({ unit: passed.unit, id: passed.id });
    return value.is === 'function' && factsOf(value) === fn;
  });
  const callers = [...callersOf(program, { unit, function: fn.id }), ...callersByName(program, unit, fn.id)];
  const isUsed = callers.length > 0 || hosts.length > 0 || local.length > 0 || unit.index.passedTo.has(fn.id);
  if (!isUsed) return stepsWithoutCaller(program, unit, fn);
  return [...local, ...callers.map(resultOf), ...hosts.flatMap((host) => stepsOfHost(program, carrier, host))];
}

/**
 * Handles a function with no known caller. The path ends safely at an entry point or an unused top-level function. It is unresolved for a
 * nested function, or if an unresolved call has the function's name.
 */
function stepsWithoutCaller(program: Program, unit: FileUnit, fn: FunctionFacts): readonly Step[] {
  if (entriesIn(program, unit).some(({ handlers }) => handlers.some((handler) => factsOf(handler) === fn))) return [];
  const { name, parent = 0 } = fn;
  const isCalledIn = (file: FileUnit, word: string): boolean =>
    (file.index.callsNamed.get(word) ?? []).some((call) =>
      callees(program, { unit: file, call }).every(({ is }) => is !== 'operation' && is !== 'function'),
    );
  const mayBeCalled = parent !== 0 || (name !== undefined && unitsMentioning(program, unit, name).some((file) => isCalledIn(file, name)));
  return mayBeCalled ? ['known-error-path'] : [];
}

type NamedArgument = Argument & { readonly id: ValueId };

/** The call arguments of a file, indexed by name. `poll`, `this.poll` and `this.poll.bind(this)` are all listed under `poll`. */
const argumentsByName = defineLocalQuery((unit: FileUnit): ReadonlyMap<string, readonly NamedArgument[]> => {
  const byName = new Map<string, NamedArgument[]>();
  for (const call of unit.facts.calls) {
    for (const [index, { value }] of call.arguments.entries()) {
      const inner = callOf(unit, value);
      const id = inner && methodOf(unit, inner) === 'bind' ? (receiverOf(unit, inner) ?? value) : value;
      const name = wordOf(unit, id);
      if (name === undefined) continue;
      const list = byName.get(name) ?? [];
      list.push({ unit, call, index, id });
      byName.set(name, list);
    }
  }
  return byName;
});

/** Follows a rejecting callback into `host`, the call that receives it. An awaited or returned call is assumed to reject too. */
function stepsOfHost(program: Program, carrier: ErrorCarrier, host: Argument): readonly Step[] {
  const { unit, call } = host;
  const name = calledName(unit, call) ?? '';
  if (memoises(host, name)) return ['no-stored-promise'];
  if (DEFERS_CALLBACK.test(name) || name === 'forEach' || isPromiseClass(unit.facts.values[call.callee])) return ['handled-error'];
  const callee = libraryCalleeOf(program, { unit, call });
  if (callee?.operation.is === 'handler') {
    if (callee.library.id === ignoredHandlerPromises.framework) return stepsOfRoute(program, unit);
    return callee.operation.entry === 'request' || callee.operation.entry === 'job' ? [] : ['known-error-path'];
  }
  const settles =
    call.used === 'awaited' ||
    call.used === 'returned' ||
    PROMISE_CHAIN_METHOD.test(name) ||
    name === 'map' ||
    callee?.operation.is === 'retry';
  return stepsOfArgument(program, carrier, host, settles);
}

function memoises({ unit: { facts }, call }: CallRef, name: string): boolean {
  const root = facts.values[rootOf(facts, call.callee)];
  return (
    (root?.kind === 'import' || root?.kind === 'module') && (isMemoiser(root.specifier, name) || isMemoiser(root.specifier, 'default'))
  );
}

function stepsOfRoute({ binder }: Program, { path }: FileUnit): readonly Step[] {
  const { framework, versions, patch } = ignoredHandlerPromises;
  if (binder.packageVersion(path, patch)?.range !== undefined) return [];
  const isIgnored = versionSatisfies(binder.packageVersion(path, framework), versions);
  return isIgnored === 'no' ? [] : [isIgnored === 'yes' ? 'handled-error' : 'known-error-path'];
}

/** Follows an argument into the project functions that receive it. `settles` means that the call's result rejects with the same error. */
export function stepsOfArgument(
  program: Program,
  carrier: ErrorCarrier,
  { unit, call, index }: Argument,
  settles: boolean,
): readonly Step[] {
  const inside = callees(program, { unit, call }).flatMap((callee): readonly Step[] => {
    if (callee.is !== 'function') return [];
    const id = factsOf(callee.fn)?.parameters[index]?.value;
    return [id === undefined ? 'known-error-path' : { ...carrier, unit: callee.fn.unit, id, isInHelper: settles }];
  });
  if (settles) return [...inside, { ...carrier, unit, kind: 'promise', id: call.result }];
  return inside.length > 0 ? inside : ['known-error-path'];
}
