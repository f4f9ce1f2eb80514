const words = /lock|mutex|semaphore|lease|acquire|release|exclusive|take|claim/i;

/** A class or function that is called after locking. */
export function isForLocking(name: string): boolean {
  return words.test(name);
}

const takers = /^[_#]*(try)?_?([lL]ock|[aA]cquire)(?![a-z])|^[_#]*(try)?_?[cC]laim($|(?=Next|Job|Task|Batch|Lock|Lease|Work|Run|One|Some|Pending|Due|Row|For))|^[_#]*(get|take|obtain|set|create|and|find|check)\w*Lock$/;

/** `lock`, `claimNext`, `acquire`: a function that is there to take a lock. */
export function takesByName(name: string): boolean {
  return takers.test(name);
}

const locks = /(^|[^a-z])((un|red)?lock(s|er|ing)?|mutex(es)?|leases?)(key|name|id)?([^a-z]|$)(?!out)/;

/** `jobs:lock:42`, `lockKey`, `LockService`; not `block`, `clock`, `lockout` or `release`. */
export function speaksOfLock(text: string): boolean {
  return locks.test(text.replace(/([a-z\d])([A-Z])/g, '$1_$2').toLowerCase());
}
