/** The key and the value in a read or write of etcd, ZooKeeper or Consul. */
import type { VersionedKeyFacts } from '../../catalog/index.ts';
import { callsWithin, chainOf, functionArguments } from '../../link/ir/index.ts';
import { fieldIn, fieldsOf, libraryCallees, type CallRef, type OperationCallee, type Program, type Ref } from '../../link/values/index.ts';
import { argumentsAt, type Access } from '../../models/side-effects/index.ts';

/** Undefined unless the operation reads or writes one key. */
export function keyFactsOf({ library, on, name }: OperationCallee): VersionedKeyFacts | undefined {
  const facts = library.versionedKeys;
  return facts !== undefined && on?.kind === facts.kind && [facts.read, facts.write].includes(name) ? facts : undefined;
}

/** `setData(key, value)`, `put(key).value(value)`, `kv.set({ key, value })`. */
export function keyAndValueOf(program: Program, { ref, callee }: Access): { key: Ref | undefined; value: Ref | undefined } {
  const { fields: names, valueMethod } = keyFactsOf(callee) ?? {};
  const [key, value] = argumentsAt(ref);
  if (valueMethod !== undefined) {
    const call = chainOf(program, ref.unit, ref.call).find((one) => ref.unit.methodName(one) === valueMethod);
    return { key, value: call && argumentsAt({ ...ref, call })[0] };
  }
  const fields = key === undefined ? [] : fieldsOf(program, key);
  if (names === undefined || fields.length === 0) return { key, value };
  return { key: fieldIn(fields, names.key)?.ref, value: fieldIn(fields, names.value)?.ref };
}

/** The calls in the executor of a `new Promise(…)` that reads or writes a key. Empty for any other call. */
export function promisedKeyCalls(program: Program, ref: CallRef): readonly CallRef[] {
  const { unit, call } = ref;
  if (!call.construct || unit.callName(call) !== 'Promise') return [];
  const calls = functionArguments(unit, call).flatMap((executor) => callsWithin(unit, executor).map((inner) => ({ ...ref, call: inner })));
  return calls.some((inner) => libraryCallees(program, inner).some((callee) => keyFactsOf(callee) !== undefined)) ? calls : [];
}

/** `data` in `new Promise((resolve) => zk.getData(path, (error, data) => resolve(data)))`. */
export function promisedKeyValues(program: Program, ref: CallRef): readonly Ref[] {
  const isResolve = ({ unit, call }: CallRef): boolean => {
    const callee = unit.callee(call);
    return callee?.kind === 'parameter' && callee.index === 0 && functionArguments(unit, ref.call).includes(callee.function);
  };
  return promisedKeyCalls(program, ref).filter(isResolve).flatMap(argumentsAt);
}
