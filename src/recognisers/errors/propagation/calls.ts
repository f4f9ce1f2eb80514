/** Accessors for calls and function bodies that all steps of this concept use. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { literalMembers, type CallEvent, type FileUnit, type FunctionFacts, type Value } from '../../../link/ir/index.ts';
import { argument, calleeText, type CallRef, type Program } from '../../../link/values/index.ts';
import type { ReachedCall } from '../../../models/calls/index.ts';
import type { Handler } from '../handler.ts';

/** `get` of both `cache.get(key)` and `get(key)`, as written at the call. */
export function shortCalleeName(unit: FileUnit, call: CallEvent): string {
  return calleeText(unit, call).split('.').at(-1) ?? '';
}

/** The call of the same function that takes this call's result: `outer` of `outer(inner())`. */
export function callReceiving(unit: FileUnit, inner: CallEvent): CallEvent | undefined {
  return unit.callsIn(inner.function).find((call) => call.arguments.some(({ value }) => value === inner.result));
}

/** The project function that an argument resolves to. */
export function functionArgument(program: Program, ref: CallRef, position: number): DeclaredFunction | undefined {
  const value = argument(program, ref, position);
  if (value?.is !== 'function') return undefined;
  const facts = factsOf(value);
  return facts && { unit: value.unit, facts };
}

export interface DeclaredFunction {
  readonly unit: FileUnit;
  readonly facts: FunctionFacts;
}

/** The values of a key in the call's literal arguments: `false` for `ordered` in `insertMany(rows, { ordered: false })`. */
export function literalOptions(unit: FileUnit, call: CallEvent, key: string): readonly Value[] {
  const members = call.arguments.flatMap(({ value }) => literalMembers(unit, value));
  return members.flatMap((member) => (member.kind === 'property' && member.key === key ? (unit.value(member.value) ?? []) : []));
}

/** Whether the call is written in the function that contains the handler, or in a local one that it guards. */
export function isInHandlerFunction({ unit, fn, guardedCalls }: Handler, ref: CallRef): boolean {
  return ref.unit === unit && (ref.call.function === fn.id || guardedCalls.includes(ref.call));
}

export function isCacheCall({ callee }: ReachedCall): boolean {
  return callee.library.category === 'cache';
}
