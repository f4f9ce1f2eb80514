import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

const POSITIONAL = "'NX', 'PX', 30000";

describe('the flags of a node-redis SET', () => {
  it.each([
    ['5.8.0', 'createClient()', POSITIONAL, 'positional `NX` and `PX`, which node-redis ignores'],
    ['^4.6.0', 'await createClient({ url: process.env.URL }).connect()', "'ex', 30, 'nx'", 'positional `EX` and `NX`'],
    ['5.8.0', 'createClient()', "{ PX: 30000 }, 'NX'", 'positional `NX`,'],
    ['5.8.0', 'createClient()', "{ NX: true }, 'PX', 30000", 'positional `PX`,'],
    ['5.8.0', 'createClient({ legacyMode: true })', POSITIONAL, 'positional `NX` and `PX`'],
    ['5.8.0', 'createClient()', '{ NX: true, PX: 30000 }', 'holds'],
    ['5.8.0', 'createClient().legacy()', POSITIONAL, 'holds'],
    ['4.7.1', 'createClient({ legacyMode: true })', POSITIONAL, 'holds'],
    ['4.7.1', 'createClient({ legacyMode: true }).duplicate()', POSITIONAL, 'holds'],
    ['4.7.1', 'createClient().duplicate({ legacyMode: true })', POSITIONAL, 'holds'],
    ['3.1.2', 'createClient()', POSITIONAL, 'holds'],
    ['4.7.1', 'createClient(JSON.parse(process.env.OPTIONS))', POSITIONAL, 'unknown'],
    ['*', 'createClient()', POSITIONAL, 'unknown'],
  ])('in %s, on %s with %s: %s', async (redis, client, flags, expected) => {
    const root = scratch({
      'package.json': JSON.stringify({ dependencies: { redis } }),
      'main.ts': `import { createClient } from 'redis'; const redis = ${client};
        export async function close(id, owner) {
          if (!(await redis.set('lock:' + id, owner, ${flags}))) return;
          try { await redis.incr(id); } finally { await redis.del('lock:' + id); }
        }`,
    });
    const { judgements } = await analyse({ root, rules: ['require-lock-ttl'] });
    expect(judgements.map(({ message, verdict }) => message ?? verdict)).toEqual([expect.stringContaining(expected)]);
  });
});
