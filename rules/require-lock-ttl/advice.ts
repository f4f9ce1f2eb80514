import type { LibraryRef, Note } from '../../src/link/program-facts.ts';
import { FENCE } from '../shared/advice/lock-notes.ts';

/** By catalog id. A client ignores the syntax of the others, and then sets the key with neither NX nor a TTL. */
const SET_OPTIONS: readonly (readonly [RegExp, string])[] = [
  [/^(?:ioredis(?:-\d)?|iovalkey|redis-3)$/, "'PX', ttlMs, 'NX'"],
  [/^redis-[45]$/, '{ NX: true, PX: ttlMs }'],
];

/** A clause that shows how this client takes a lock with a TTL. It is empty for any other library. */
export function expiringLockExample({ id, module, version }: LibraryRef): string {
  // Neither imported nor installed: the library was inferred from the call alone.
  if (module === undefined && version === undefined) return '';
  const options = SET_OPTIONS.find(([ids]) => ids.test(id))?.[1];
  return options === undefined ? '' : `, as in \`set(key, owner, ${options})\``;
}

/** A lock row of the AWS SDK is in DynamoDB, whose conditions cannot read the time. */
const isDynamoDb = ({ id }: LibraryRef): boolean => id.startsWith('aws-sdk-');

const OWNER_CHECK: Note = {
  tag: 'owner check',
  inFix: true,
  text: 'Once the lock can expire, release it only with an atomic owner check.',
};

/** For a lock that could not expire before. */
export function newExpiryNotes(library: LibraryRef): readonly Note[] {
  return isDynamoDb(library) ? [OWNER_CHECK, FENCE] : [OWNER_CHECK];
}
