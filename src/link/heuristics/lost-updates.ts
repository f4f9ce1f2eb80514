/** Names in a read-modify-write. */
import { heuristic } from './define.ts';

export const MUTATING_METHOD = heuristic(/^(?:push|unshift|splice|pop|shift|add|delete|set)$/, ['push'], ['slice']);
/** Methods that add, drop or choose elements. */
export const DERIVING_METHOD = heuristic(/^(?:concat|filter|max|min)$/, ['concat'], ['toString']);
export const SET_COMMAND = heuristic(/^(?:put|p?setex|(?:hm?)?set)$/i, ['setEx', 'hset'], ['setnx']);
export const CREDENTIAL_FIELD = heuristic(/token|credential/i, ['refreshToken'], ['email']);
/** These three test the words of a name, joined by spaces. */
export const EXCLUSION_NAME = heuristic(
  /\b(?:locks?|locked|redlock|mutex|exclusive|semaphore|synchronized)\b/,
  ['with lock'],
  ['get block'],
);
export const RELEASE_NAME = heuristic(/\b(?:release|unlock|unwatch|commit)\b/, ['release lock'], ['acquire lease']);
export const CACHE_NAME = heuristic(/\bcached?\b/, ['user cache'], ['cart']);
export const CONVERSION = heuristic(
  /^(?:stringify|String|Number|BigInt|Date|parse(?:Int|Float)|to(?:ISO)?String|getTime)$/,
  ['Number'],
  ['max'],
);
/** Tests the words of a name, joined by spaces. */
export const VERSION_NAME = heuristic(/\b(?:version|rev|revision|seq|sequence)\b/, ['item version'], ['conversion']);
