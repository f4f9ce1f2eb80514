// Methods and options by which a time is stored or queried, on a client that may be unresolved.
import { heuristic } from './define.ts';

export const GET_OR_PARSE = heuristic(/^(h?get\w*|parse)$/, ['get', 'parse'], ['set']);
export const KEY_SET = heuristic(/^(h?set|put)$/i, ['set'], ['setup']);
export const HASH_SET = heuristic(/^hset$/i, ['hSet'], ['set']);
export const COLUMN_CLAUSE = heuristic(/where|select|order|^[gl]te?$|^eq$/i, ['where'], ['from']);
/** A query builder's clause for the database's own row lock. It names no table. */
export const ROW_LOCK_CLAUSE = heuristic(
  /^(?:skipLocked|setLock|setOnLocked|setLockMode)$/,
  ['skipLocked', 'setLock'],
  ['locks', 'findLocked'],
);
/** Conditions put together: `and(…)`, `Or(…)`. */
export const LOGICAL_COMBINATOR = heuristic(/^(and|or|not)$/i, ['and'], ['eq']);
export const COMPARISON_SUFFIX = heuristic(/^(\w*[^\W_])_+([gl])te?$/, ['createdAt_gt'], ['created_at']);
export const COMPARISON_FUNCTION = heuristic(/^(less|more|greater)than(or)?(equal(to)?|null)?$/i, ['MoreThan'], ['Between']);
export const COMPARISON_KEY = heuristic(/^[$_]?([gl]te?|(?:less|greater)_?than(?:_?(?:or)?_?equal)?)$/i, ['$gt', 'lte'], ['$ne']);
export const ROW_UPDATE = heuristic(/^(update|findOneAndUpdate)/, ['updateMany'], ['findMany']);
export const UPDATE_OR_UPSERT = heuristic(/^(update|upsert)/, ['upsert'], ['insert']);
export const ROW_DELETE = heuristic(/^(delete|destroy|remove)/, ['deleteMany'], ['softDelete']);
export const ANY_DELETE = heuristic(/delete|remove|destroy/i, ['softDelete'], ['findMany']);
export const KEY_OR_ROW_DELETE = heuristic(/^(del|remove|destroy)/, ['del', 'remove'], ['set']);
export const ROW_COUNT = heuristic(/^(count|getCount)/i, ['count'], ['findAndCount']);
export const CONDITIONAL_WRITE = heuristic(
  /^(update|upsert|put|patch|delete|destroy|remove|findOneAnd|findAnd|onConflict)/i,
  ['updateMany'],
  ['findMany'],
);
export const OVERWRITE = heuristic(/^(set|put|save|upsert|replace|hset|update)/i, ['save'], ['insert']);
export const DOCUMENT_UPDATE = heuristic(/^(update|updateOne|put|patch|index|replace)$/, ['update'], ['updateView']);
export const CACHE_OR_STORE_WRITE = heuristic(
  /^([hm]?[sS]et|put|save|store|cache|write|update|upsert|create|insert|replace|del|delete|remove|destroy|unlink|invalidate|evict)([A-Z]\w*)?$/,
  ['invalidate'],
  ['settle'],
);
export const STORE_WRITE = heuristic(
  /^\$?([hm]?[sS]et|put|patch|save|store|persist|write|update|nativeUpdate|upsert|create|insert|replace|del|delete|remove|destroy|findOneAnd|findByIdAnd|findAnd|bulk|execute|enqueue|requeue|mark|claim|acquire|release)([A-Z]\w*)?$/,
  ['update', 'markDone'],
  ['market'],
);
/** No in-memory collection has these, so they count even when not awaited. */
export const DATABASE_ONLY_WRITE = heuristic(
  /^((insert|update|replace|delete)(One|Many)|runTransaction|commit)$/,
  ['updateOne'],
  ['update'],
);
export const PERSISTING_CALL = heuristic(
  /^(update|save|upsert|create|insert|patch|set|put|store|persist|write|remember|mark|record|commit|values|findOneAnd|findByIdAnd|stringify|json)([A-Z]\w*)?$/,
  ['saveState'],
  ['log'],
);
export const SAVE_OR_CREATE = heuristic(/^(save|upsert|insert|create|createMany|bulkCreate|values)$/, ['create'], ['createLogger']);
export const SAVE = heuristic(/^(save|upsert)$/, ['save'], ['create']);
export const ENTITY_FLUSH = heuristic(/^(save|persist|flush|store)/i, ['flush'], ['validate']);
export const NON_STORING_QUERY = heuristic(/^(find|count|delete|remove)/, ['findOne'], ['insertOne']);
/** Sends on any client. The catalog has the names that are specific to one. */
export const SENDER = heuristic(/^(publish|sendMessage|uploadFile|uploadObject)$/, ['publish'], ['emit']);
export const VALUE_PRESERVING_CALL = heuristic(
  /^(stringify|from|String|toString|concat|join|replace|toLowerCase|toUpperCase|trim|slice|substring|assign|freeze|valueOf|getTime|toISOString|encode|resolve|create\w*Hash|hash\w*|md5|sha\d*|update|digest)$/,
  ['stringify'],
  ['includes'],
);
export const FILTERED_QUERY = heuristic(
  /^(find|findOne|findFirst|findAll|findMany|update|updateOne|updateMany|exists|getOne|findOneAndUpdate)$/,
  ['findMany'],
  ['count'],
);
export const SINGLE_ROW_QUERY = heuristic(/^find(One|First|Unique|ByPk|ById)/, ['findOne'], ['findMany']);
export const PAGINATION_METHOD = heuristic(/^(sort|limit|orderBy|skip)$/, ['limit'], ['lean']);
export const ORDER_OPTION = heuristic(/^(order|orderBy|sort)$/, ['orderBy'], ['where']);
export const UPDATE_VALUES_KEY = heuristic(/^(data|\$set|set)$/, ['data'], ['where']);
export const ROW_KEY = heuristic(/^(data|\$set|Item)$/, ['data'], ['context']);
export const WRITTEN_VALUES_KEY = heuristic(/^(data|\$?set|update|values|create|Item)$/, ['$set'], ['where']);
export const CONDITION_KEY = heuristic(/^\$?(where|filter|query|select|or|and|not|match)$/i, ['where'], ['data']);
export const UPDATE_OPTION = heuristic(/^(where|transaction)$/, ['where'], ['status']);
export const LOCAL_FILE_READ = heuristic(/^(fs|l?stat)$|^read\w*(File|Json)/, ['readFile'], ['readRow']);
export const DESERIALISER = heuristic(/^(parse|json|decode|deseriali[sz]e|unpack)$/, ['parse'], ['parseInt']);
