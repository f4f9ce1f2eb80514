import { describe, expect, it } from 'vitest';
import { messages, saying } from '../../support/rules/messages.ts';

describe('a timeout', () => {
  it("for Graphile Worker comes with a listener for the pool's errors", async () => {
    const code = (pool: string, options: string): string => `import { makeWorkerUtils } from 'graphile-worker'; import { Pool } from 'pg';
      ${pool} const utils = await makeWorkerUtils({ ${options} }); export const add = () => utils.addJob('mail', {});`;
    const pool = `const pgPool = new Pool({ statement_timeout: 5000, connectionTimeoutMillis: 5000 });
      pgPool.on('error', console.error);`;
    expect(await messages('require-timeout', code('', ''))).toEqual(saying('give that pool an `error` listener'));
    expect(await messages('require-timeout', code(pool, 'pgPool'))).toEqual([]);
  });
});
