/**
 * Recognises cache reads and fills, after whose failure the source is read instead.
 * Redis holds other data too, so a name must say "cache".
 */
import {
  BARE_STORE_VERB,
  CACHE_BATCH_COMMAND,
  CACHE_FILL,
  CACHE_INVALIDATION,
  CACHE_LOOKUP,
  CACHE_MENTION,
  CACHE_READ_COMMAND,
  CACHE_WRITE_COMMAND,
  READ_THROUGH_FUNCTION,
} from '../../../link/heuristics/index.ts';
import type { CallEvent } from '../../../link/ir/index.ts';
import { calleeText, valueName, type CallRef, type Program } from '../../../link/values/index.ts';
import { reachOfFunction, type ReachedCall } from '../../../models/calls/index.ts';
import type { Handler } from '../handler.ts';
import { isCacheCall } from '../propagation/calls.ts';

const isRead = ({ callee }: ReachedCall): boolean => CACHE_READ_COMMAND.test(callee.name);
const isWrite = ({ callee }: ReachedCall): boolean => CACHE_WRITE_COMMAND.test(callee.name);
const isWriteOrBatch = (call: ReachedCall): boolean => isWrite(call) || CACHE_BATCH_COMMAND.test(call.callee.name);

/**
 * `redis.set(cacheKey, value).catch(() => {})`. An invalidation does not count, because its failure leaves a stale entry.
 * `fallible` holds the guarded calls that lead to the handler's remote calls.
 */
export function fillsCache(handler: Handler, fallible: readonly CallEvent[]): boolean {
  const { unit, remoteCalls } = handler;
  const calleeNames = fallible.map((call) => calleeText(unit, call));
  const names = [descriptiveName(handler), ...calleeNames, ...fallible.flatMap((call) => keyNames({ unit, call }))];
  const isNamedCache = names.some((name) => CACHE_MENTION.test(name)) && !names.some((name) => CACHE_INVALIDATION.test(name));
  if (!isNamedCache || !remoteCalls.every(isCacheCall)) return false;
  return calleeNames.every((name) => CACHE_FILL.test(name)) || (remoteCalls.some(isWrite) && remoteCalls.every(isWriteOrBatch));
}

/** `readFromCache(key)` or `redis.get(cacheKey)`, whose caller takes `null` as a miss. */
export function readsCache(handler: Handler): boolean {
  const { remoteCalls } = handler;
  const readsCacheKey = (call: ReachedCall): boolean => isRead(call) && keyNames(call.ref).some((name) => CACHE_MENTION.test(name));
  return remoteCalls.every(isCacheCall) && (CACHE_LOOKUP.test(descriptiveName(handler)) || remoteCalls.every(readsCacheKey));
}

/** A getter with `redis.get(key)`, `db.query(…)` and `redis.set(key, rows)` keeps a cache, even without that word. */
export function isReadThroughCache(program: Program, { unit, fn, remoteCalls }: Handler): boolean {
  const isGetOrSet = (call: ReachedCall): boolean => isCacheCall(call) && (isRead(call) || isWriteOrBatch(call));
  if (!remoteCalls.every(isGetOrSet)) return false;
  const allCalls = reachOfFunction(program, { unit, function: fn.id }).calls;
  const cacheCalls = allCalls.filter(isCacheCall);
  const hasSource = cacheCalls.length < allCalls.length;
  const getsAndSets = cacheCalls.every(isGetOrSet) && cacheCalls.some(isRead) && cacheCalls.some(isWrite);
  return hasSource && getsAndSets && READ_THROUGH_FUNCTION.test(fn.name ?? '');
}

/** The function's name, or the file's if that is a bare verb: `write` in `rates-cache.ts`. */
function descriptiveName({ unit, fn: { name = '' } }: Handler): string {
  return BARE_STORE_VERB.test(name) ? (unit.path.split('/').at(-1) ?? '') : name;
}

/** `cacheKey` of `redis.get(cacheKey)`. For `batch.exec()`, the commands in the batch and their keys. */
function keyNames({ unit, call }: CallRef): readonly string[] {
  const keyOf = (command: CallEvent): readonly string[] => command.arguments.slice(0, 1).map(({ value }) => valueName(unit, value));
  const batch = call.arguments.length === 0 ? unit.receiverId(call) : undefined;
  if (batch === undefined) return keyOf(call);
  const commands = unit.callsIn(call.function).filter((command) => unit.receiverId(command) === batch);
  return commands.flatMap((command) => [unit.callName(command), ...keyOf(command)]);
}
