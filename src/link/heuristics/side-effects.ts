// Names that tell what a message, a write or a payment does.
import { heuristic } from './define.ts';

export const EXPENDABLE_MESSAGE = heuristic(
  /metric|telemetry|analytics|invalidat|cache|socket/i,
  ['metrics.publish', 'invalidateUser'],
  ['orders.publish'],
);
export const LOG_MESSAGE = heuristic(/(?:\blog|Log)(?:s|ger)?(?![a-z])/, ['publishAuditLog', 'logger.send'], ['publishLogin']);
export const CACHE_WORD = heuristic(/^cache[ds]?$/, ['cache', 'cached'], ['cachet']);
export const OUTBOX_WORD = heuristic(/outbox/i, ['outbox.insert'], ['inbox.insert']);
export const WAITS_WITHOUT_WORK = heuristic(/(^|\.|new )(Promise|then|catch|finally)\b/, ['Promise.all'], ['catchUp']);
export const MAY_STORE_FAILURE = heuristic(/^(record|report|setStatus)/, ['record', 'reportFailure'], ['error']);

export const OVERWRITE_METHOD = heuristic(
  /^(?:[hml]|p|get|hm)?set(?!nx|bit)|^(?:put|update|nativeUpdate|upsert|replace|modify|save|write|upload(?!Part)|find\w+And(?:Update|Replace))/i,
  ['hset', 'updateOne', 'PutObjectCommand'],
  ['incr', 'hsetnx'],
);
/** Adds a member or a key only if it is missing. */
export const ADD_IF_ABSENT_METHOD = heuristic(/^(?:sadd|pfadd|[hm]?setnx|createIfNotExists)(?:Async)?$/i, ['sAdd', 'hsetnx'], ['zadd']);
export const PUBLISH_COMMAND = heuristic(/^s?publish/i, ['publish'], ['lpush']);
export const EXPIRING_SET = heuristic(
  /^(?:p?setex(?:Async)?|[ep]x(?:at)?|ttl|expiration\w*|keepttl)$/i,
  ['setEx', 'PX', 'ttl'],
  ['set', 'NX'],
);
export const SAVE_ENTITY_METHOD = heuristic(/^(?:save|persist(?:AndFlush)?)$/, ['save', 'persistAndFlush'], ['saveDraft']);
/** On any receiver that is not a stream, these write to a store. */
export const PLAIN_WRITE_METHOD = heuristic(
  /^(?:(?:update|save|upsert|put)(?:One|Many|ById|Item|Object)?|write(?:[A-Z]\w*)?)$/,
  ['update', 'writeFile'],
  ['updateOrder', 'writer'],
);
/** These write too, but may check a version inside. */
export const DOMAIN_WRITE_METHOD = heuristic(
  /^(?:update|save|upsert|put|set|store|persist|upload|write)(?![a-z])/,
  ['updateOrder', 'set'],
  ['settle'],
);
export const LOCAL_SINK = heuristic(
  /^(?:res|response|reply|fs|fse|fsp|hash|job|span|bar|std(?:out|err))$|(?:stream|socket|writer|progress|spinner|logger|lock|lease|workbook)$/i,
  ['res', 'fileStream'],
  ['storage'],
);
export const POSSIBLE_GUARD = heuristic(
  /version|revision|fenc|etag|epoch|generation|^(?:token|term|rev|seq|lock|lease|signal|tx|trx|transaction)$/i,
  ['expectedVersion', 'lock'],
  ['accessToken', 'block'],
);
/** Never unset again. */
export const FINAL_FLAG = heuristic(
  /(?:deleted|removed|archived|expired|revoked|processed|completed?|finished|done|sent|paid|seen|notified|migrated|verified)$/i,
  ['isProcessed', 'done'],
  ['enabled', 'pending'],
);
export const TIMESTAMP_COLUMN = heuristic(/(?:[a-z]At|_at|[a-z]On|_on)$/, ['updatedAt', 'sent_at'], ['format']);
/** A table or function whose work is to tell someone. */
export const NOTIFICATION_NAME = heuristic(/notif|(?:send|queue)\w*mail/i, ['notifications', 'sendWelcomeEmail'], ['mailboxes']);
