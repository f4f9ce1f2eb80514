/** Where a record comes from: this machine, a database, or a message from another process. */
import { flowsFrom, flowsFromRef } from '../../../link/dataflow/index.ts';
import {
  DESERIALISER,
  LOCAL_FILE_READ,
  ORDER_OPTION,
  ORM_MANAGED_TIME,
  REQUEST_BODY,
  SINGLE_ROW_QUERY,
} from '../../../link/heuristics/index.ts';
import { ALIAS, argumentId, literalProperties, literalProperty, presentIds, rootOf } from '../../../link/ir/index.ts';
import type { BindingId, CallEvent, FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import { awaitedCall, namesInExpression, type Program, type Ref } from '../../../link/values/index.ts';
import { reachOfCall, reachOfFunction, type Reach } from '../../../models/calls/index.ts';
import { callerArguments, type FieldRead } from '../../../models/clock/index.ts';
import { throughWrapper } from '../code/calls.ts';
import { accessedProperty, valueKind } from '../code/values.ts';

/** Whether the value comes from this process's memory or a local file: `this.locks.get(id)`. Only one clock is then involved. */
export function isLocalData(unit: FileUnit, start: ValueId): boolean {
  return flowsFrom(unit, start, {
    edges: ['member', 'element', 'receiver'],
    follow: (value, id) => underlyingData(unit, value, id),
    matches: (value, id) => isLocalSource(unit, value, id),
  }).found;
}

/** Matches `await readFile(…)`, a shared variable, `this`, an object literal, `new Map()` and `statSync(…)`. */
function isLocalSource(unit: FileUnit, value: Value, id: ValueId): boolean {
  if (value.kind === 'awaited') return namesInExpression(unit, value.value).some((word) => LOCAL_FILE_READ.test(word));
  if (value.kind === 'variable') return !holdsFetchedRow(unit, value.binding);
  if (value.kind === 'this' || value.kind === 'object') return true;
  const call = unit.callOf(id);
  return call !== undefined && (call.construct || unit.callName(call).endsWith('Sync'));
}

/** Matches a function's variable that one callback sets, `row = await locks.findOne(…)`, and another reads. */
function holdsFetchedRow(unit: FileUnit, id: BindingId): boolean {
  const binding = unit.binding(id);
  if (binding === undefined || unit.function(binding.function)?.kind === 'module') return false;
  return binding.writes.some(({ value }) => valueKind(unit, value) === 'awaited' && !isLocalData(unit, value));
}

/** Steps back to `locks` from `locks ?? []`, from `Object.values(locks)`, and from `lock` in `locks.forEach((lock) => …)`. */
function underlyingData(unit: FileUnit, value: Value, id: ValueId): readonly ValueId[] | undefined {
  if (value.kind === 'choice') return [value.options[0]];
  if (value.kind === 'parameter' && value.index === 0) {
    const call = unit.passedTo(value.function)?.call;
    const iterates = call !== undefined && /^(forEach|filter|find|some|every)$/.test(unit.callName(call));
    return iterates ? presentIds(unit.receiverId(call)) : [];
  }
  const wrapped = throughWrapper(unit, id, /^(parse|entries|values|from)$/);
  return wrapped?.length === 1 ? wrapped : undefined;
}

/** Whether the field is the `updatedAt` of a row just read from a database. Comparing two of those cannot reject an incoming write. */
export function isUpdateTimeOfDatabaseRow(program: Program, unit: FileUnit, field: string, record: ValueId | undefined): boolean {
  const call = ORM_MANAGED_TIME.test(field) ? fetchingCall(unit, record) : undefined;
  if (call === undefined) return false;
  const { calls } = remoteCallsOfFetch(program, unit, call);
  // An unresolved `findOne(…)` counts. A response from another service does not, because it may carry a newer state.
  if (calls.length === 0) return SINGLE_ROW_QUERY.test(unit.callName(call));
  return calls.every(({ callee }) => callee.library.category === 'database');
}

/** The awaited call that returned the record, or the list that contains it. */
function fetchingCall(unit: FileUnit, record: ValueId | undefined): CallEvent | undefined {
  const { match } = flowsFrom(unit, record, {
    edges: ['member', 'element', 'receiver'],
    follow: (value) => {
      const iteration = value.kind === 'parameter' ? unit.passedTo(value.function)?.call : undefined;
      return iteration && presentIds(unit.receiverId(iteration));
    },
    matches: (value) => value.kind === 'awaited',
  });
  return awaitedCall(unit, match);
}

/** For `Promise.all(ids.map(load))`, these are the remote calls of `load`. */
function remoteCallsOfFetch(program: Program, unit: FileUnit, call: CallEvent): Reach {
  const callback = unit.callName(call) === 'all' ? unit.callOf(argumentId(call, 0))?.arguments[0] : undefined;
  const loader = callback && program.evaluate({ unit, id: callback.value });
  return loader?.is === 'function' ? reachOfFunction(program, loader) : reachOfCall(program, { unit, call });
}

/** Matches `last.createdAt` after `last = await findFirst({ orderBy: { createdAt: 'desc' } })`. Such a time is a position in a list. */
export function isSortKeyOfFetch(unit: FileUnit, field: FieldRead): boolean {
  const options = fetchingCall(unit, field.record)?.arguments.flatMap(({ value }) => literalProperties(unit, value)) ?? [];
  return options.some(({ key, value }) => ORDER_OPTION.test(key) && literalProperty(unit, value, field.name) !== undefined);
}

/** Matches `item` in `for (const item of items)` and in `items.filter((item) => …)`. */
export function isListElement(unit: FileUnit, id: ValueId): boolean {
  const root = unit.value(rootOf(unit.facts, id));
  if (root?.kind !== 'parameter') return root?.kind === 'element';
  return ['filter', 'some', 'find'].includes(unit.callName(unit.passedTo(root.function)?.call));
}

/** Whether the record arrived from another process, here or in a caller: `JSON.parse(message)`, `request.body`. */
export function isReceivedPayload(program: Program, record: Ref): boolean {
  return flowsFromRef(record, {
    edges: [...ALIAS, 'member', 'element'],
    follow: (value, { unit, id }) => (value.kind === 'parameter' ? callerArguments(program, unit, id) : undefined),
    matches: (_value, { unit, id }) => {
      const isPayload = REQUEST_BODY.test(accessedProperty(unit, id) ?? '') || DESERIALISER.test(unit.callName(unit.callOf(id)));
      return isPayload && !isLocalData(unit, id);
    },
    maxDepth: 'clocks.payloadDepth',
  }).found;
}
