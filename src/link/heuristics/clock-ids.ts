// Names of identifiers and storage keys, and of the parts that they are built from.
import { heuristic } from './define.ts';

export const IDENTIFIER = heuristic(
  /^(_?id|uuid|guid|key|idempotency_?key|index|[a-z_]*(Id|_id|Key|_key))$|^(Key|Id|ID)$/,
  ['id', 'orderId'],
  ['valid'],
);
export const BUSINESS_NUMBER = heuristic(
  /^(order|invoice|receipt|ticket|tracking|transaction|txn?|booking|reservation|reference|serial|batch|payment|refund|payout|transfer|shipment|case|account|policy|claim|merchant_?order)_?(no|nr|number|num|ref|reference|code)$|^(number|receipt|ref(erence)?|reference_?(no|number|code))$/i,
  ['orderNumber'],
  ['pageNumber'],
);
export const UNIQUE_NAME = heuristic(/^(slug|user_?name)$/i, ['slug'], ['displayName']);
/** A part that many keys share. */
export const CATEGORY = heuristic(
  /^(type|kind|category|prefix|.*prefix|env|environment|namespace|topic|label|suffix|ext|extname|extension|dest|destination|dir|directory|folder|bucket|.*_NAME|.*_PREFIX|.*(suffix|postfix|extension|format|mime_?type)|file_?ext|provider)$/i,
  ['prefix', 'type'],
  ['userId'],
);
export const IDEMPOTENCY_KEY = heuristic(/(idempoten(cy|ce|t)|dedup(e|lication)?)[_-]?(id|key|token)$/i, ['idempotencyKey'], ['cacheKey']);
export const DEDUPLICATION_KEY = heuristic(/dedup(e|lication)?_?(id|key)?$/i, ['MessageDeduplicationId'], ['MessageGroupId']);
/** A function that may give a new value at each call. Ask `freshness`, which reads the function where it can. */
export const GENERATOR_NAME = heuristic(
  /random|generate|uuid(?!v?[35])|nanoid|ulid|cuid|unique_?id|snowflake|^(?:(?:new|create|next|make|gen)\w*id|guid|objectId|v[1467])$/i,
  ['randomUUID', 'generateCode', 'newOrderId', 'v4'],
  ['findById', 'uuidv5', 'v5'],
);
export const ID_GENERATOR = heuristic(
  /^(gen(erate)?|new|next|make|create)\w*(Id|ID|Key|Number|Ref(erence)?)$/,
  ['newOrderId'],
  ['getOrderId'],
);
export const HASH_FUNCTION = heuristic(/hash|md5|sha\d|^(hex)?digest$/i, ['sha256', 'digest'], ['sendDigest']);
export const DATE_FORMATTER = heuristic(/^(format|toFormat)$/, ['format'], ['formatPrice']);
export const TEXT_EDIT = heuristic(/^(replace|replaceAll|slice|substring|substr|toUpperCase|toLowerCase)$/, ['slice'], ['split']);
export const REQUEST_BODY = heuristic(/^(body|data|json)$/, ['body'], ['headers']);
export const UNIQUE_COLUMN_OPTION = heuristic(/^(unique|primary(Key)?)$/, ['unique'], ['index']);
export const UPLOAD_METHOD = heuristic(/^(upload\w*|put)$/, ['upload'], ['download']);
export const OBJECT_STORE = heuristic(/bucket|storage|s3|minio|blob|gcs|r2|oss|container/i, ['bucket'], ['cache']);
export const UPLOADER = heuristic(/^uploader$/, ['uploader'], ['uploaderId']);
export const OBJECT_NAME_OPTION = heuristic(/^(destination|path|key|publicId|object_?name|blob_?name)$/i, ['destination'], ['contentType']);
export const PUT_COMMAND = heuristic(/^put/i, ['PutObjectCommand'], ['GetObjectCommand']);
export const TABLE_OPTION = heuristic(/^TableName$/, ['TableName'], ['IndexName']);
export const ITEM_OPTION = heuristic(/^Item$/, ['Item'], ['Items']);
export const ITEM_KEY_OPTION = heuristic(/^Key$/, ['Key'], ['ExclusiveStartKey']);
export const DOCUMENT_PUT = heuristic(/^(put|post|bulkDocs)$/, ['put'], ['get']);
export const KEY_VALUE_WRITE = heuristic(/^(set(ex|nx|Object)?|hm?set|put)$/i, ['set'], ['get']);
export const KEY_VALUE_STORE = heuristic(/^(db|kv)$|redis/i, ['redis'], ['map']);
export const DOCUMENT_REFERENCE = heuristic(/^(doc|ref|child)$/, ['doc'], ['collection']);
export const DOCUMENT_WRITE = heuristic(/^(set|create)$/, ['set'], ['get']);
export const OBJECT_LOOKUP = heuristic(/^(delete|exists)$/, ['exists'], ['save']);
export const LOOKUP_OR_REMOVAL = heuristic(/^(delete|remove|head|exists)/, ['deleteObject'], ['putObject']);

/** An id, a key, or a number by which people and other services refer to something. */
export const isIdentifier = (name: string): boolean => IDENTIFIER.test(name) || BUSINESS_NUMBER.test(name);
