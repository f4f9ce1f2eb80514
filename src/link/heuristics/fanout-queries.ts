// The methods, options and columns of database queries, whatever the library.
import { heuristic } from './define.ts';

/** Compares a column with a list. */
export const IN_LIST_METHOD = heuristic(/^(whereIn|in|inArray|andWhereIn)$/, ['whereIn'], ['where']);
/** The primary key, in any case. */
export const PRIMARY_KEY_COLUMN = heuristic(/^_?id$/i, ['_id', 'ID'], ['userId']);
/** Conditions below it do not narrow the query. */
export const NON_NARROWING_KEY = heuristic(/^(\$?(or|not|nor)|select|include|data)$/i, ['$or', 'include'], ['where']);
/** The operator that compares with a list. */
export const IN_LIST_OPERATOR = heuristic(/^\$?in$/, ['$in'], ['$nin']);
/** The field of a result that holds its rows. */
export const RESULT_WRAPPER_FIELD = heuristic(/^(data|rows|docs|items|results|0)$/, ['rows'], ['tags']);
/** A column that selects few rows. */
export const SELECTIVE_COLUMN = heuristic(
  /^(\w+\.)?(_?id|uuid|email|token|phone|(user)?name|roles?|is_?admin|(message|comment|email)_?id)$/i,
  ['users.email'],
  ['teamId'],
);
/** A builder method that filters nothing. */
export const NON_FILTER_METHOD = heuristic(/^(select\w*|returning|orderBy|sort|\w*[jJ]oin\w*|populate)$/, ['leftJoin'], ['where']);
/** Builds an equality or a conjunction. */
export const EQUALITY_BUILDER = heuristic(/^(and|eq)$/, ['eq'], ['or']);
/** A primary or foreign key. */
export const PRIMARY_OR_FOREIGN_KEY = heuristic(/(^|[._"`])id["`]?$|(Id|ID)["`]?$|_id\b/, ['customer_id'], ['currency']);
/** The option that groups rows. */
export const GROUPING_OPTION = heuristic(/^group(By)?$/, ['groupBy'], ['orderBy']);
/** A builder method that names the table. */
export const QUERY_SOURCE_METHOD = heuristic(/^(selectFrom|from|table|getRepository|collection)$/, ['selectFrom'], ['select']);
/** A builder method that takes a filter. */
export const TAKES_FILTER = heuristic(
  /^((and|or)?where\w*|eq|match|equals|filter|find\w*|query|raw|aggregate)$/i,
  ['andWhere'],
  ['orderBy'],
);
/** A query option other than the filter. */
export const NON_FILTER_OPTION = heuristic(
  /^(select|include|attributes|relations|populate|projection|columns|order(By)?|sort|skip|offset|transaction|tx|trx|session|logger|signal|cursor|with|lean|format|\$(project|sort|skip|lookup|unwind))$/,
  ['orderBy'],
  ['where'],
);
/** A range, negation, list or time, which may leave many rows. */
export const WIDE_CONDITION = heuristic(
  /^(\$?(lte?|gte?|ne|neq|nin|not|notIn|between|before|after|since|until|in)|(Less|More)Than\w*|Between|Not|In|notInArray|inArray|(and)?[wW]here(In|Not\w*|Between|Null)|[iI]s(Not)?Null|asc|desc|Date|now|dayjs|moment|(sub|add)([A-Z]\w+s|tract)?|(start|end)Of\w*)$/,
  ['$gte', 'LessThan'],
  ['equals'],
);
/** Selects the few who have a role. */
export const ROLE_COLUMN = heuristic(/(^|\.)(roles?|is_?(super_?)?admin|admin)$/i, ['users.role'], ['users.team']);
/** Selects one kind of row. */
export const KIND_COLUMN = heuristic(/^(type|kind)$/, ['type'], ['status']);
/** Refers to another row. */
export const FOREIGN_KEY_COLUMN = heuristic(/(Id|_id)$/, ['teamId'], ['id']);
/** Refers to a tenant. */
export const TENANT_COLUMN = heuristic(
  /(^|\.)(organi[sz]ation|org|tenant|workspace|space|company|shop|store)_?(id|uuid)?$/i,
  ['organizationId'],
  ['invoiceId'],
);
/** A repository whose name does not tell its table. */
export const ANONYMOUS_REPOSITORY = heuristic(/^_?(repo|repository|model)$/, ['repository'], ['userRepository']);
/** Selects one row. */
export const UNIQUE_FILTER_KEY = heuristic(/^(_?id|email|token)$/, ['email'], ['channelId']);
/** Refers to one person; a customer may be a company. */
export const PERSON_COLUMN = heuristic(/^(user|member|person|author|owner|patient|student)(Id|_id|ID)$/, ['userId'], ['customerId']);
/** Holds a single connection or transaction. */
export const CONNECTION_PARAMETER = heuristic(
  /^_?(tx|trx|txn|t|transaction|\w*Transaction|\w*[mM]anager|queryRunner|session|client|conn|connection)$/,
  ['trx'],
  ['pool'],
);
/** Gathers many lookups into one query. */
export const BATCH_LOADER = heuristic(/loader|(^|\.)load(Many|NonNull)?$/i, ['userLoader.load'], ['users.find']);
/** Opens or commits a transaction. */
export const TRANSACTION_OR_COMMIT = heuristic(/transaction|^(commit|tx)$/i, ['withTransaction'], ['query']);
/** Limits the number of results. */
export const LIMIT_OPTION = heuristic(
  /^(limit|take|first|top|last|count|size|pageSize|page_size|perPage|per_page|batchSize|batch_size|batchLimit|maxResults|max_results|maxItems|maxKeys|MaxKeys|MaxResults|MaxItems|MaxNumberOfMessages|Limit|top|rows|chunkSize)$/,
  ['pageSize'],
  ['offset'],
);
/** Returns many rows. */
export const MULTI_ROW_METHOD = heuristic(
  /^(find|findAll|findMany|findBy|findAndCount(All|By)?|getManyAndCount|distinct|\$queryRaw(Unsafe)?|findAllInBatches|getMany|getRawMany|list\w*|scan|query|select|selectFrom|execute|raw|any|manyOrNone|many|pluck|(and)?where\w*|orderBy|aggregate|toArray|lean|exec|smembers|keys|hkeys|hvals|lrange|zrange)$/i,
  ['findMany'],
  ['findOne'],
);
/** Selects a collection of documents. */
export const DOCUMENT_COLLECTION_METHOD = heuristic(/^collection(Group)?$/, ['collectionGroup'], ['doc']);
/** Reduces a collection to one result. */
export const SINGLE_DOCUMENT_METHOD = heuristic(/^(doc|count|aggregate)$/, ['doc'], ['where']);
/** Limits or filters a builder. */
export const NARROWING_METHOD = heuristic(/^(limit|take|range|eq|(and)?where\w*)$/i, ['andWhere'], ['orderBy']);
/** Limits a builder. */
export const LIMIT_METHOD = heuristic(/^(limit|take)$/, ['take'], ['skip']);
/** Holds a filter. */
export const FILTER_VARIABLE = heuristic(/filter|where/i, ['userFilters'], ['columns']);
/** Lists the objects of a database. */
export const SCHEMA_LISTING = heuristic(/^list(Collections|Indexes|Databases)$/, ['listCollections'], ['listOrders']);
/** Reads everything; captures of what. */
export const READ_ALL_METHOD = heuristic(/^(?:get|find|fetch|list|load)All(\w*)$/, ['getAllCustomers'], ['getCustomer']);
/** The list query of an object mapper. */
export const FIND_MANY_METHOD = heuristic(/^find(Many|All)$/, ['findAll'], ['findOne']);
/** Continues a select without limiting it. */
export const SELECT_CLAUSE_METHOD = heuristic(/^(from|where|orderBy|\w+Join)$/, ['innerJoin'], ['limit']);
/** Selects one page or row. */
export const PAGING_METHOD = heuristic(/^(range|page|paginate|single|maybeSingle)$/, ['paginate'], ['where']);
/** Starts a read of many rows. */
export const SELECT_METHOD = heuristic(/^(select|find$)/, ['selectFrom', 'find'], ['findOne']);
/** The request option that holds the query string. */
export const QUERY_STRING_OPTION = heuristic(/^(params|query|searchParams)$/, ['searchParams'], ['headers']);
/** A state in which many rows stay or wait. */
export const ACCUMULATING_STATE = heuristic(
  /^(active|enabled|subscribed|confirmed|verified|published|open|new|pending|due|queued|scheduled|waiting|unsent|unpaid|overdue|expired)$/i,
  ['pending'],
  ['rejected'],
);
/** Reads all that a key holds. */
export const WHOLE_KEY_COMMAND = heuristic(/^(smembers|sinter|sunion|sdiff|hkeys|hvals|hgetall|keys)$/i, ['smembers'], ['sismember']);
/** Reads a range of a list or sorted set. */
export const RANGE_COMMAND = heuristic(/^(zrange|zrevrange|lrange)$/i, ['lrange'], ['lindex']);
