/** Names that suggest that an unresolved call leaves the process. */
import { heuristic } from './define.ts';

// Names that suggest that an unresolved call leaves the process.

export const CLIENT_READ_METHOD = heuristic(
  /^\$?(get|fetch|find|list|query|search|count|head|retrieve|download|describe|look_?up|load|read|exists)(?![a-z])/,
  ['getBalance', '$queryRaw'],
  ['getter'],
);
export const CLIENT_CREATE_METHOD = heuristic(
  /^\$?(create|send(?=[A-Z])|post|publish|insert|charge|transfer|refund|submit)(?![a-z])/,
  ['createInvoice', 'sendReceipt'],
  ['send', 'poster'],
);
export const CLIENT_UPDATE_METHOD = heuristic(
  /^\$?(update|upsert|put|patch|set|save|delete|remove|upload|request|invoke|execute|start|trigger|refresh)(?![a-z])/,
  ['updateContact', 'upload'],
  ['settings'],
);
export const SERVICE_CLIENT_NAME = heuristic(
  /(Api|API|Sdk|SDK|Rpc|Http|Client|Gateway|Bucket|Bot|^_?(api|sdk|rpc|http|client|gateway|bucket|bot|s3|provider))(Service|Instance)?$/,
  ['ledgerApi', 'http'],
  ['apiKey'],
);
export const STORE_CLIENT_NAME = heuristic(
  /[a-z_](Repository|Repo|Dao|Db|DB|Collection)$|^(repository|dao|db|database|collection)$|^_?(elastic|redis|valkey|mongo|postgres|clickhouse|dynamo|prisma|(pg|sql|db|kv|cache)[A-Z]\w*Client|(pg|sql|db|kv|cache)Client)/,
  ['orderRepository', 'redisClient'],
  ['report'],
);
/** A function of a package that is remote without a client. */
export const TRANSFER_FUNCTION = heuristic(/^(fetch|download|upload)[A-Z]/, ['downloadReport'], ['download']);
/** A transaction handle or a row can be called a client too. */
export const DATABASE_CALL = heuristic(
  /(^|\.)(tx|trx|txn|transaction\w*|(tx|trx|txn)Client)\.|(^|\.)client\.(\w+\.(create|update|upsert|delete|count)|execute|insert|delete)$|\.(find(First|Unique|Many|One)\w*|\w+Many|update|save|remove|\$\w+)$/,
  ['tx.order.create', 'oauthClient.save'],
  ['crmClient.updateContact'],
);
export const NON_IDEMPOTENT_CLIENT_METHOD = heuristic(
  /^(create|send|charge|publish|transfer|refund)([A-Z]|$)/,
  ['charge', 'createOrder'],
  ['created'],
);
/** Upserts, reads and model inference. */
export const REPEATABLE_CLIENT_CALL = heuristic(
  /Or[A-Z]|IfNot|Stream|Query|Request|embedding|completion|transcription|moderation|response/,
  ['users.createOrUpdate', 'chat.completions.create'],
  ['orders.create'],
);
export const TRANSPORT_ARGUMENT = heuristic(
  /^(connection|rpc|http|https|api|client|agent|provider)$|(Connection|Client|Provider|Agent|Rpc)$/,
  ['connection', 'httpAgent'],
  ['clientId'],
);
export const ADDRESS_ARGUMENT = heuristic(/^(url|uri|endpoint|baseUrl|baseURL|rpcUrl)$/, ['url', 'endpoint'], ['urls']);
export const SENDING_FUNCTION = heuristic(
  /^(fetch|download|upload|post|send|get|list|request|query|search|submit|publish|clone|pull|push)([A-Z]|$)/,
  ['getAccount', 'push'],
  ['listen'],
);
/** Methods that send nothing, on any client. */
export const LOCAL_CLIENT_METHOD = heuristic(
  /^(on|once|off|emit|use|close|destroy|end|disconnect|toString|toJSON|(set|with|build|format|parse|validate|is|has|add|remove|register|configure)([A-Z]\w*)?|\w*(Url|URL|Link|Signature)|(create|generate|sign)\w*(Token|Headers?|Jwt|JWT)|constructEvent|unwrap)$/,
  ['close', 'buildQuery', 'getSignedUrl'],
  ['findAll'],
);
/** The method through which a project's own transport class sends. */
export const TRANSPORT_METHOD = heuristic(
  /^(call|request|_?fetch|send|sendRequest|execute|invoke|dispatch|makeRequest|doRequest|fetchHandler)$/,
  ['request', 'sendRequest'],
  ['requestRefund'],
);
export const SEND_MAIL_METHOD = heuristic(/^send_?(e_?mail|mail|sms)$/i, ['sendEmail', 'send_sms'], ['sendEmailLater']);
/** The message is recorded now and sent after the commit. */
export const DEFERRED_DELIVERY = heuristic(/outbox|queue|jobs?\b|schedul/i, ['outbox.sendEmail'], ['mailer.sendEmail']);
export const SERVICE_CLIENT_CLASS = heuristic(/(Client|Api|API|Sdk|SDK|Service)$/, ['LedgerClient', 'UsersApi'], ['ClientError']);
export const CONNECTION_OPTION = heuristic(
  /^(base_?(ur[li]|path)|(server|service|api)_?url|endpoint|api_?(key|token|secret)|access_?token|auth_?token|bearer_?token|secret_?key|client_?secret)$/i,
  ['baseUrl', 'accessToken'],
  ['timeout'],
);
/** Code that stays in the process needs no API key. */
export const API_KEY_OPTION = heuristic(/^api_?(key|token)$/i, ['apiKey'], ['cacheKey']);
export const STORE_OR_TELEMETRY_CLIENT = heuristic(
  /db|sql|redis|valkey|mongo|postgres|^pg|maria|cache|pool|memcache|database|orm\b|prisma|query|log|sentry|trac|metric|analytics|telemetry|statsd|flag|feature|experiment/i,
  ['RedisClient', 'AnalyticsClient'],
  ['LedgerClient'],
);
export const NESTED_CONFIGURATION = heuristic(/^(config(uration)?|options|auth|credentials)$/, ['config', 'auth'], ['configured']);
/** Stores share these with lists and maps, whose methods nobody awaits. */
export const STORE_OR_COLLECTION_METHOD = heuristic(/^(?:set|find|push|has|keys|call)$/, ['set', 'find'], ['map']);
export const CACHE_OR_MEMO = heuristic(/cache|memo(?!ry)/i, ['getCached', 'memoized'], ['memoryUsage']);
export const TEST_DOUBLE_PATH = heuristic(
  /(^|\/)(__\w+__|tests?|mocks?|fixtures?|stubs?|fakes?|e2e|spec)\/|\.(test|spec|mock|stories)\.|(^|[/.-])(mock|fake|stub|in-?memory)/i,
  ['test/orders.ts', 'src/fake-mailer.ts'],
  ['src/latest/orders.ts'],
);

/** Whether the file is a test or a mock, and so is no evidence about the real client. */
export function isTestOrMockPath(path: string): boolean {
  return TEST_DOUBLE_PATH.test(path);
}
