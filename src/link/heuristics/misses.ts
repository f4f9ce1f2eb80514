// How a driver reports that a conditional write matched nothing, and how code tests for that.
import { heuristic } from './define.ts';

/** These two apply only to an unresolved client. The catalog has the results of known drivers. */
export const THROWS_ON_MISS = heuristic(/[oO]r(?:Throw|Fail)$|^(?:one|many|save)$/, ['updateOrThrow'], ['oneOrNone']);
export const RETURNS_ROW_OR_COUNT = heuristic(/^(?:oneOrNone|maybeOne|first|get)$/, ['oneOrNone'], ['query']);
export const ASSERTS_TRUTH = heuristic(/^(?:assert|ok|invariant)$/, ['assert'], ['assertEqual']);
export const MAY_ASSERT = heuristic(/assert|ensure|expect|require|check|verify|throw|equal/i, ['ensureUpdated'], ['info']);
export const ITERATING_METHOD = heuristic(/^(?:map|flatMap|forEach|filter|reduce|some|every|find)$/, ['map'], ['transaction']);
/** The database or the ORM changes it with every write. */
export const AUTOMATIC_REVISION = heuristic(/^(?:xmin|rowversion|etag|ifmatch|updatedat)$/, ['xmin', 'updatedat'], ['version']);
/** Other code may set it for each new holder of a lock. */
export const EPOCH_COLUMN = heuristic(/^(?:epoch|term|generation|token|(?:last)?fenc\w*)$/, ['epoch', 'lastfence'], ['status']);
export const OWNER_WORD = heuristic(
  /owner|holder|worker|token|(?:locked|claimed|leased)by|(?:lock|lease|claim)id/,
  ['workerid'],
  ['userid'],
);
