// Commands of the caches and other stores that hold locks, whichever client sends them.
import { heuristic } from './define.ts';

export const SET_IF_ABSENT = heuristic(/^(p?set|put)_?((ex)?nx|(key)?if_?(not_?exists?|absent))/i, ['setnx', 'setIfNotExists'], ['setex']);
export const CACHE_SET = heuristic(
  /^(redis|cache)?set(in)?(async|key|value|item|cache|redis|string)*$/i,
  ['set', 'redisSetAsync'],
  ['setHeader'],
);
export const RAW_COMMAND_METHOD = heuristic(/^(send_?command|call|send|command)$/i, ['sendCommand', 'call'], ['sendMail']);
export const NX_FLAG = heuristic(/^nx$/i, ['NX'], ['XX']);
export const NX_OPTION = heuristic(/nx$|if_?(not_?exists?|absent|new|missing)/i, ['NX', 'onlyIfNew'], ['ttl']);
export const CACHE_RECEIVER = heuristic(/cache|store/i, ['cache'], ['queue']);
export const UNCONDITIONAL_PUT = heuristic(/^([hp]?set(ex)?|put|write)$/i, ['set', 'put'], ['setnx']);
export const INCREMENT_COMMAND = heuristic(/^h?incr(ement)?(by|key|(object)?field)?$/i, ['incr', 'hincrby'], ['decr']);
export const ADD_IF_ABSENT_COMMAND = heuristic(/^(hsetnx|sadd)$/i, ['hsetnx', 'sadd'], ['hset']);
/** Keys that count how often a lock was asked for, or who is locked out. */
export const COUNTER_KEY = heuristic(
  /attempt|fail|retr|count|stat|metric|hit|wait|limit|version|token|fenc|seq|slot|semaphore/i,
  ['lock:attempts'],
  ['lock:report'],
);
export const GET_COMMAND = heuristic(/^get$/i, ['get'], ['getset']);
export const GET_OR_HGET = heuristic(/^h?get$/i, ['get', 'hget'], ['hgetall']);
export const OVERWRITE_COMMAND = heuristic(/^(del|unlink|getset|set)$/i, ['getset', 'del'], ['get']);
export const DELETE_KEY_COMMAND = heuristic(/^(del|unlink)$/, ['del', 'unlink'], ['delete', 'DEL']);
export const DEL_COMMAND = heuristic(/^(del|unlink)$/i, ['del', 'UNLINK'], ['hdel']);
export const DEL_OR_HDEL = heuristic(/^(h?del|unlink)$/i, ['del', 'hdel'], ['delete']);
export const DELETING_COMMAND = heuristic(/^(del|delete|unlink|hdel|getdel)$/i, ['del', 'getdel'], ['get']);
export const CACHE_DELETE = heuristic(
  /^(h?del|delete|unlink|remove)(_?(keys?|async|item|cache|(object)?fields?))?$/i,
  ['del', 'removeItem'],
  ['deleteUser'],
);
export const HASH_FIELD_DELETE = heuristic(/^hdel(Async)?$/i, ['hdel', 'hDel'], ['del']);
export const HASH_COMMAND = heuristic(/^h|fields?$/i, ['hdel', 'deleteField'], ['del']);
export const WATCH_CALL = heuristic(/watch$/i, ['watch'], ['watcher']);
export const SCRIPT_DELETES_KEY = heuristic(/['"](del|unlink)['"]/i, ['call("del")'], ['call("hdel")']);
export const SCRIPT_DELETES = heuristic(/['"]h?(del|unlink)['"]/i, ['call("del")', 'call("hdel")'], ['call("get")']);
export const SCRIPT_READS_KEY = heuristic(/['"]get['"]/i, ['call("get")'], ['call("del")']);
export const STORE_REMOVE = heuristic(
  /^([hlsz]?(del|[dD]el|[rR]em)(?![a-z])|[dD]elete|remove|unlink|destroy|clear|release|unlock|forget)/,
  ['del', 'deleteOne'],
  ['deliver'],
);
export const STORE_PUT = heuristic(
  /^([hp]?set(?!Timeout|Interval|Immediate|Header|Attribute|Tag|Status)|put|save|store|write$|add(?!Event|Listener)|insert|create|upsert|update|findOrCreate|find\w*And(Update|Modify)|acquire|[rl]push|[sz]add)/,
  ['set', 'insertOne'],
  ['setTimeout'],
);
export const STORE_READ = heuristic(/^(h?get|has|exists|find|read|load|select)/, ['get', 'findOne'], ['forget']);
/** Files and telemetry. */
export const NOT_A_STORE = heuristic(
  /^(fs\w*|log(ger)?|console|span|metrics?|stats\w*)$|(File|Dir|Path)(Sync)?$|^logg/i,
  ['logger', 'writeFile'],
  ['cache'],
);
export const MUTEX_METHOD = heuristic(/^(acquire|release|unlock)/, ['acquire'], ['set']);
export const COLLECTION_PUT = heuristic(/^(set|add)$/, ['set', 'add'], ['setex']);
export const ENDS_IN_TRANSACTION = heuristic(/transaction$/i, ['runTransaction'], ['transactionId']);
export const POOL_SIZE_OPTION = heuristic(/^(max|connectionLimit|poolSize)$/, ['max', 'poolSize'], ['min']);
