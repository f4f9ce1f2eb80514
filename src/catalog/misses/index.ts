/** What a conditional write gives when it matches nothing. A call that no fact covers has an unknown result. */
import type { MissFact } from '../schema.ts';
import { proven } from './shape.ts';

export { postgrestMisses } from './postgrest.ts';
export { rejectedMisses } from './rejections.ts';
export { countMembers, probedMembers, rowMembers } from './shape.ts';

/** The server's replies, for the commands of a cache that its entry has no fact about. */
export const cacheMisses: readonly MissFact[] = [
  { methods: ['^set$'], gives: null, evidence: proven('ioredis#set') },
  {
    methods: ['^(?:h?setnx|s[aA]dd|SADD)$'],
    gives: 0,
    evidence: proven('ioredis#setnx', 'ioredis#hsetnx', 'ioredis#sadd'),
  },
];
