/** Entries of a cache that were not written or not read: their source is asked instead. Redis keeps more than caches, so that a name has to say it. */
import type { CallEvent } from '../../extract/file-facts.ts';
import { calleeName, valueName } from '../calls/name.ts';
import type { ReachedCall } from '../calls/reach.ts';
import type { HandlerBody } from './outcome.ts';

const storing = /^([hm]?set|p?setex|hmset|put|exec)$/i;
/** With them entries are written together, and listed for whoever has to remove them. */
const accompanying = /^(sadd|multi|pipeline|p?expire(at)?)$/i;
/** An entry that was not removed stays wrong. */
const invalidating = /invalidat|evict|clear|flush|purge|bust|bump|delete|remove|reset/i;
const filling = /(^|\.)[#_]?((write|set|store|save|put|fill|populate)\w*Cache|cache[A-Z]\w*)$/;

/** `remote`: the tried calls that lead to the others. */
export function fillsCache({ unit, within }: HandlerBody, remote: readonly CallEvent[], calls: readonly ReachedCall[]): boolean {
  const called = remote.map((call) => calleeName(unit, call));
  const names = [within.name ?? '', ...called, ...remote.flatMap((call) => call.arguments.slice(0, 1).map(({ value }) => valueName(unit, value)))];
  if (!calls.every(isOfCache) || !names.some((name) => /cach/i.test(name)) || names.some((name) => invalidating.test(name))) return false;
  return called.every((name) => filling.test(name)) || (calls.some(({ callee }) => storing.test(callee.name)) && calls.every(({ callee: { name } }) => storing.test(name) || accompanying.test(name)));
}

const lookingUp = /^[#_]?(read|get|load|lookup)(\w*Cache|Cached\w*)$/;

/** `null` of `readFromCache(key)`: who gets it knows that it says nothing of what there is. */
export function isMiss({ within }: HandlerBody, calls: readonly ReachedCall[], gives: string | undefined): boolean {
  return (gives === 'null' || gives === 'undefined') && lookingUp.test(within.name ?? '') && calls.every(isOfCache);
}

const isOfCache = ({ callee }: ReachedCall): boolean => callee.library.category === 'cache';
