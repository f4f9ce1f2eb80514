/** What a conditional write gives when it matches nothing. A call that no fact covers has an unknown result. */
import type { MissFact } from '../schema.ts';
import { proven } from './shape.ts';

export { postgrestMisses } from './postgrest.ts';
export { rejectedMisses } from './rejections.ts';
export { countMembers, probedMembers, rowMembers } from './shape.ts';

/** The server's replies, which hold for every client of a cache. */
export const cacheMisses: readonly MissFact[] = [
  { methods: ['^set$'], gives: null, evidence: proven('ioredis#set') },
  {
    methods: ['^(?:h?setnx|setNX|hSetNX|s[aA]dd|H?SETNX|SADD)$'],
    gives: 0,
    evidence: proven('ioredis#setnx', 'ioredis#hsetnx', 'ioredis#sadd'),
  },
];
