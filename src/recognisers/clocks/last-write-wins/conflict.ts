/** Models a comparison such as `change.ts > row.ts` as a conflict between an incoming write and the stored data that it may replace. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { CONFLICT_RESOLUTION, CREATION_TIME, MESSAGE, OTHER_COPY, SUBSCRIPTION } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentIds, enclosingClassName, literalProperties, onlyMakesValue } from '../../../link/ir/index.ts';
import type { FileUnit, FunctionId, Node, ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isLog } from '../../errors/index.ts';
import { isSameFieldName, literalFieldsIn } from '../code/fields.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { hasWords, valueNames } from '../code/values.ts';
import type { Comparison } from '../comparisons/in-code.ts';
import { payloadContains } from '../effects/payloads.ts';
import { isReceivedPayload } from '../storage/record-sources.ts';
import { toleratesSkew } from '../storage/timestamp-fields.ts';
import type { ComparedTime } from './write-times.ts';

export interface Conflict {
  readonly program: Program;
  readonly unit: FileUnit;
  readonly comparison: Comparison;
  readonly incoming: ComparedTime;
  readonly stored: ComparedTime;
  /** The code that runs or is skipped, depending on the comparison. */
  readonly controlled: readonly Node[];
}

/** Evidence of last-write-wins. `possible` means that the newer value is kept, but both times may come from one process. */
export type Evidence = 'certain' | 'possible' | 'none';

/** Whether both sides read the same field. A creation time does not count, because it orders different records. */
export function comparesSameField({ incoming, stored }: Conflict): boolean {
  return isSameFieldName(incoming.name, stored.name) && !CREATION_TIME.test(stored.name);
}

/** The time and the values that it was read from: `this.byId.get(id).ts`, `this.byId.get(id)`, `this.byId` and `this`. */
export function containersOf(unit: FileUnit, time: ComparedTime): readonly ValueId[] {
  return sourcesOf(unit, time.base, {
    edges: [...ALIAS, 'member', 'receiver', 'element'],
    follow: (_value, id) => {
      const call = unit.callOf(id);
      return call !== undefined && unit.callName(call) === 'parse' ? argumentIds(call) : undefined;
    },
    barrier: ({ kind }) => kind === 'variable' || kind === 'merge' || kind === 'awaited',
  }).ids;
}

/** The object literals that put the incoming time into the stored field, together with other data: `{ value, ts: msg.ts }`. */
export function replacementRecords({ unit, incoming, stored }: Conflict): readonly ValueId[] {
  if (incoming.reading !== undefined || toleratesSkew(stored.name)) return [];
  return literalFieldsIn(unit)
    .filter(({ key, value }) => isSameFieldName(key, stored.name) && payloadContains(unit, [value], incoming.base))
    .map(({ container }) => container)
    .filter((literal) => literalProperties(unit, literal).length > 1);
}

/** Whether the comparison controls more than `timeUpdate` and logging. If not, it tracks a maximum and drops no data. */
export function controlsOtherEffects({ program, unit, controlled }: Conflict, timeUpdate: Node): boolean {
  return controlled
    .filter((node) => node !== timeUpdate)
    // A call whose result is kept is assumed only to compute a value.
    .some((node) => node.kind === 'write' || (node.kind === 'call' && !onlyMakesValue(node) && !isLog(program, unit, node)));
}

/** Whether the incoming time is from another process: it is named so (`msg.ts`, `remote.ts`), is given to a listener, or is parsed. */
export function comesFromPeer({ program, unit, incoming, comparison }: Conflict): boolean {
  if (incoming.reading !== undefined) return false;
  const names = containersOf(unit, incoming).flatMap((id) => valueNames(unit, id));
  return (
    hasWords(OTHER_COPY, ...names) ||
    hasWords(MESSAGE, ...names) ||
    isSubscriber(unit, comparison.function) ||
    isReceivedPayload(program, { unit, id: incoming.base })
  );
}

/** Matches the function in `bus.subscribe(topic, (message) => …)`. */
export function isSubscriber(unit: FileUnit, fn: FunctionId): boolean {
  const call = unit.passedTo(fn)?.call;
  return call !== undefined && call.arguments.length > 1 && SUBSCRIPTION.test(unit.callName(call));
}

/** Whether the function or its class is named after conflict resolution: `resolveConflict`, `LWWRegister`. */
export function isConflictResolver(unit: FileUnit, fn: FunctionId): boolean {
  const span = unit.function(fn)?.span;
  const scope = span && owningFunctionAt(unit, span);
  return hasWords(CONFLICT_RESOLUTION, scope?.name ?? '', enclosingClassName(unit, fn));
}
