/** When does a lock expire if its holder never releases it? */
import type { LockTtl } from '../../../catalog/schema.ts';
import { EXPIRE_COMMAND } from '../../../link/heuristics/index.ts';
import { argumentId, callsWithin, chainOf, sameKey } from '../../../link/ir/index.ts';
import {
  argument,
  creationOptions,
  meetsCatalogCondition,
  optionAt,
  optionsArgument,
  possibleValuesOf,
} from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import type { Acquisition, Primitive } from '../model/acquisition.ts';
import { callsAfter } from '../model/position.ts';
import type { Ttl } from '../model/site-fields.ts';
import { leavesTtlToSpread } from '../stores/set-options.ts';
import { staleKeyTakeovers } from '../stores/stored-expiry.ts';
import { ttlFromValue } from '../stores/ttl-values.ts';
import { ignoredFlagsOf } from './ignored-flags.ts';
import { primitiveAt } from './primitive.ts';
import { sessionExpiry } from './session-expiry.ts';

export function ttlOf(program: Program, { primitive, via }: Acquisition): Ttl {
  const ttl = withLaterCommands(program, primitive, ttlOfPrimitive(program, primitive));
  const { unit, call: acquire, frame } = primitive.ref;
  const endsWithSessionOrTransaction = ttl.kind === 'bound';
  if (via === undefined || frame === undefined || endsWithSessionOrTransaction) return ttl;
  // In `if (ttl) set(key, id, 'EX', ttl, 'NX'); else set(key, id, 'NX');`, an unresolved argument leaves both calls possible.
  const otherCalls = callsWithin(unit, acquire.function).filter((call) => call !== acquire);
  const alternatives = otherCalls.flatMap((call) => primitiveAt(program, { unit, call, frame }) ?? []);
  const disagree = alternatives.some((other) => (ttlOfPrimitive(program, other).kind === 'none') !== (ttl.kind === 'none'));
  return disagree ? { kind: 'unknown', reason: 'the caller decides whether it expires' } : ttl;
}

/** Whether the library renews the lease. An option can turn that off, as `refreshInterval: 0` does, or be needed to turn it on. */
export function renewsItself(program: Program, primitive: Primitive): boolean {
  const { extends: canRenew, extendsWhen } = primitive.facts;
  if (!canRenew || extendsWhen === undefined) return canRenew;
  const condition = 'not' in extendsWhen ? extendsWhen.not : extendsWhen;
  if (!('option' in condition) || primitive.receiver?.creation === undefined) return true;
  const value = optionAt(program, optionsOfLock(program, primitive), condition.option);
  if (value.is !== 'constant' && value.is !== 'undefined') return true;
  const isMet = value.is === 'constant' && (!('equals' in condition) || value.value === condition.equals);
  return 'not' in extendsWhen ? !isMet : isMet;
}

/** A key without a TTL still expires if stale keys are taken over. A separate `EXPIRE` is not enough: the process may die first. */
function withLaterCommands(program: Program, primitive: Primitive, ttl: Ttl): Ttl {
  const { ref, key, isLibraryPresumed } = primitive;
  // On an unresolved client, the separate `expire` shows that `setnx(key, owner)` sets no TTL.
  const isPresumedSetnx = ttl.kind === 'unknown' && isLibraryPresumed === true && ref.call.arguments.length === 2;
  const lacksTtl = ttl.kind === 'none' || (isPresumedSetnx && isFollowedByExpire(primitive));
  if (!lacksTtl || key?.unit !== ref.unit) return ttl;
  if (staleKeyTakeovers(program, primitive).length > 0) return { kind: 'finite', byLocalClock: true };
  return isFollowedByExpire(primitive) ? { ...ttl, kind: 'none', later: true } : ttl;
}

function isFollowedByExpire({ ref: { unit, call }, key }: Primitive): boolean {
  if (key?.unit !== unit) return false;
  return callsAfter(unit, call).some((later) => EXPIRE_COMMAND.test(unit.callName(later)) && sameKey(unit, argumentId(later, 0), key.id));
}

function ttlOfPrimitive(program: Program, primitive: Primitive): Ttl {
  if (leavesTtlToSpread(program, primitive.ref)) return { kind: 'unknown', reason: 'the options could not be resolved' };
  if (ignoredFlagsOf(program, primitive) === 'unknown')
    return { kind: 'unknown', reason: 'the client may ignore flags that are passed as separate arguments' };
  if (primitive.ttl !== undefined) return primitive.ttl;
  if (primitive.facts.session !== undefined) return sessionExpiry(program, primitive, primitive.facts.session);
  // A lock that is no lease ends with its session or transaction.
  return primitive.facts.scope === 'lease' ? ttlByCatalog(program, primitive) : { kind: 'bound' };
}

/** Tries each place where the catalog says that a TTL can be passed, then the library's default. */
function ttlByCatalog(program: Program, primitive: Primitive): Ttl {
  const sources = [primitive.facts.ttl ?? []].flat();
  for (const source of sources) {
    const applies = source.when === undefined || meetsCatalogCondition(program, primitive.ref, primitive.operation, source.when);
    const value = applies ? readTtlSource(program, primitive, source) : undefined;
    if (value !== undefined && value.is !== 'undefined') return ttlFromValue(value, source.unit);
  }
  const defaultMs = sources.find((source) => source.byDefault !== undefined)?.byDefault;
  if (defaultMs === undefined) return { kind: 'none' };
  // A default of 0 in the catalog counts as a TTL of unknown length.
  return defaultMs === 0 ? { kind: 'finite' } : { kind: 'finite', ms: defaultMs };
}

function readTtlSource(program: Program, primitive: Primitive, source: LockTtl): Abstract | undefined {
  if (source.flags !== undefined)
    return ignoredFlagsOf(program, primitive).length > 0 ? undefined : argumentAfterFlag(program, primitive.ref, source.flags);
  if (source.option !== undefined) return optionAt(program, optionsOfLock(program, primitive), source.option);
  if (source.argument === undefined) return undefined;
  const call = source.member === undefined ? primitive.ref : builderCall(program, primitive, source.member);
  return call && argument(program, call, source.argument);
}

/** Finds `ttl(10)` in `client.lock('jobs').ttl(10).acquire()`, also if the lock object is kept in a variable. */
function builderCall(program: Program, { ref, receiver }: Primitive, method: string): CallRef | undefined {
  for (const start of receiver?.creation === undefined ? [ref] : [ref, receiver.creation]) {
    const call = chainOf(program, start.unit, start.call).find((link) => start.unit.methodName(link) === method);
    if (call !== undefined) return { ...start, call };
  }
  return undefined;
}

/** Merges the options of the lock object and of the call. The options of a plain client do not apply to a single key. */
function optionsOfLock(program: Program, { ref, receiver, operation }: Primitive): Abstract {
  const ofCall = optionsArgument(program, ref, operation.options ?? 'any');
  const inherited = receiver?.creation === undefined || operation.is === 'remote-call' ? [] : [creationOptions(program, receiver.creation)];
  return { is: 'merged', parts: [...inherited, ofCall] };
}

/** Finds `ttl` in `set(key, owner, 'EX', ttl)`. Redis rejects `EX 0`, so 0 is dropped from the possible values. */
function argumentAfterFlag(program: Program, ref: CallRef, flags: readonly string[]): Abstract | undefined {
  const position = ref.call.arguments.findIndex((_argument, index) => {
    const flag = argument(program, ref, index);
    return flag?.is === 'constant' && flags.includes(String(flag.value).toUpperCase());
  });
  const value = position < 0 ? undefined : argument(program, ref, position + 1);
  const nonZero = value === undefined ? [] : possibleValuesOf(value).filter((option) => option.is !== 'constant' || option.value !== 0);
  return nonZero.length === 1 ? nonZero[0] : value;
}
