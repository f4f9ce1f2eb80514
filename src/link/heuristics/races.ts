// Names in a test that precedes a write.
import { heuristic } from './define.ts';

export const STATUS_WORD = heuristic(
  /^(?:status|state|stage|paid|refunded|cancell?ed|claimed|redeemed|used|processed|completed|settled|credited|approved|confirmed|returned|fulfilled|released|rewarded|delivered|reversed)$/,
  ['status', 'refunded'],
  ['updated'],
);
export const ASSERTION = heuristic(/^(?:assert|invariant|ok)$/, ['assert', 'invariant'], ['assertOwner']);
/** Operators, and the methods of decimal libraries. */
export const IS_LESS = heuristic(/^(?:<=?|lte?|(?:is)?lessThan\w*)$/i, ['<', 'isLessThan'], ['<<']);
export const IS_GREATER = heuristic(/^(?:>=?|gte?|(?:is)?greaterThan\w*)$/i, ['>=', 'gt'], ['>>']);
export const KEEPS_AMOUNT = heuristic(/^(?:Number|parseFloat|round|floor|ceil|max|toNumber|toFixed)$/, ['round'], ['abs']);
/** A cap on the uses of an invitation, a code or a licence. */
export const USE_LIMIT = heuristic(
  /^(?:max_?(?:uses|usage|redemptions)|(?:uses|usage|redemptions?)_?(?:limit|left|remaining)|remaining_?(?:uses|redemptions))$/i,
  ['maxUses', 'uses_left'],
  ['maxRetries'],
);
/** A column that usually has a unique index. */
export const DEDUPLICATING_COLUMN = heuristic(/idempoten|dedup|unique/i, ['idempotencyKey'], ['orderId']);
