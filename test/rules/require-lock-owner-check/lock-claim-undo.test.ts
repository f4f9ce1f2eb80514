import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

describe('a claim that is deleted when its work fails', () => {
  it.each([
    ['', 'if (won)', 0],
    ['', 'if (!won) return;', 0],
    ['EX: 30', 'if (won)', 1],
    ['', 'if (won || force)', 1],
  ])('with options `%s` after `%s` has %i missing owner checks', async (ttl, guard, count) => {
    const code = `import { createClient } from 'redis'; const db = createClient();
      export async function take(id, force) {
        const won = await db.set('lock:processing:' + id, '1', { NX: true, ${ttl} });
        ${guard} {
          await db.incr('attempts');
          try { await db.incr(id); } catch (error) { await db.del('lock:processing:' + id); throw error; }
        }
      }`;
    const { findings } = await analyse({ root: scratch({ 'main.ts': code }), rules: ['require-lock-owner-check'] });
    expect(findings).toHaveLength(count);
  });
});
