// Reads and writes of cache entries.
import { heuristic } from './define.ts';

/** Extends the life of a key. */
export const EXPIRY_COMMAND = heuristic(/^(p?expire(at)?|touch)$/i, ['pexpire'], ['set']);
/** Extends the life of a key, and writes nothing in the same batch. */
export const LONE_EXPIRY_CALL = heuristic(
  /^[^()]*(?:redis|valkey|cache|kv|store|session|client)[^()]*\.(?:(?:multi|pipeline)\(\)\.)?(?:p?expire(?:at)?|touch)(?:\(\)\.exec)?$/i,
  ['redis.expire'],
  ['redis.multi().set().expire'],
);
/** A function that works on a cache. */
export const CACHE_FUNCTION = heuristic(/cache/i, ['readCache'], ['readOrder']);
/** A file that implements a cache. */
export const CACHE_FILE = heuristic(/cache[^/]*$/i, ['src/rates-cache.ts'], ['cache/rates.ts']);
/** Stores an entry. */
export const CACHE_WRITE_COMMAND = heuristic(/^([hm]?set|p?setex|hmset|put|exec)$/i, ['setex'], ['get']);
/** Batches, indexes or expires the entries being stored. */
export const CACHE_BATCH_COMMAND = heuristic(/^(sadd|multi|pipeline|p?expire(at)?)$/i, ['pipeline'], ['del']);
/** Removes an entry, which stays wrong if that fails. */
export const CACHE_INVALIDATION = heuristic(
  /invalidat|evict|clear|flush|purge|bust|bump|delete|remove|reset|^(h?del|unlink)$/i,
  ['evictUser'],
  ['cacheUser'],
);
/** A function that fills a cache. */
export const CACHE_FILL = heuristic(
  /(^|\.)[#_]?((write|set|store|save|put|fill|populate)\w*Cache|cache[A-Z]\w*)$/,
  ['this.writeToCache'],
  ['this.readCache'],
);
/** Mentions a cache. */
export const CACHE_MENTION = heuristic(/cach/i, ['cachingKey'], ['sessionKey']);
/** A verb that leaves it to the file name to say what is stored. */
export const BARE_STORE_VERB = heuristic(/^(read|write|set|put|store|save)$/, ['write'], ['writeOrder']);
/** A function or file that reads a cache. */
export const CACHE_LOOKUP = heuristic(
  /^[#_]?(read|get|load|lookup)(\w*Cache|Cached\w*)$|cache[^.]*\./,
  ['readFromCache', 'rates-cache.ts'],
  ['readOrder'],
);
/** Reads an entry. */
export const CACHE_READ_COMMAND = heuristic(/^[hm]?get(all)?$/i, ['hgetall'], ['getset']);
/** A getter, which may consult a cache first. */
export const READ_THROUGH_FUNCTION = heuristic(/^[#_]?(get|fetch|find|load|read|list|look_?up|resolve)(?![a-z])/, ['getRates'], ['listen']);
