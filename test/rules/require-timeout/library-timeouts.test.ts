import { describe, expect, it } from 'vitest';
import { findings } from '../../support/rules/versioned-findings.ts';

describe("undici's RetryAgent", () => {
  it.each([
    ['new Agent({ headersTimeout: 2000, bodyTimeout: 2000 })', 0],
    ['new RetryAgent(new Agent({ headersTimeout: 2000, bodyTimeout: 2000 }))', 0],
    ['new Agent()', 1],
  ])('has the timeout of %s', async (inner, count) => {
    const code = `import { Agent, RetryAgent } from 'undici'; const agent = new RetryAgent(${inner}, { maxRetries: 2 });
      export const track = (origin) => agent.request({ origin, path: '/', method: 'GET' });`;
    expect(await findings('require-timeout', {}, code)).toHaveLength(count);
  });
});

describe('postgres', () => {
  const timeouts = (version: string, options: string, query = 'sql`SELECT 1`'): Promise<string[]> =>
    findings(
      'require-timeout',
      { postgres: version },
      `import postgres from 'postgres'; const sql = postgres(${options}); export const run = () => ${query};`,
    );
  const signal = '.signal(AbortSignal.timeout(5000))';

  it.each([
    ["{ host: 'db', query_timeout: 5 }", undefined],
    ["{ host: 'db' }", `sql\`SELECT 1\`${signal}`],
    ["{ host: 'db' }", `sql.unsafe('SELECT 1')${signal}`],
    ["'postgres://db/shop?query_timeout=5'", undefined],
  ])('has a timeout with %s and %s only from version 4', async (options, query) => {
    expect(await timeouts('^4.4.0', options, query)).toEqual([]);
    expect(await timeouts('^3.4.9', options, query)).toHaveLength(1);
  });

  it.each([
    ['4.4.0', "{ host: 'db', query_timeout: 0 }", undefined],
    ['4.0.0', "{ host: 'db', query_timeout: 5 }", undefined],
    ['4.4.0', "{ host: 'db' }", `sql.begin((tx) => tx\`SELECT 1\`)${signal}`],
  ])('%s has none with %s and %s', async (version, options, query) => {
    expect(await timeouts(version, options, query)).toHaveLength(1);
  });

  it.each([
    ['^4.4.0', '`query_timeout: 5` in the options, in seconds'],
    ['4.0.0', 'connection: { statement_timeout: 5000 }'],
    ['*', 'connection: { statement_timeout: 5000 }'],
  ])('%s is advised %s', async (version, advice) => {
    expect(await timeouts(version, "{ host: 'db' }")).toEqual([expect.stringContaining(advice)]);
  });
});
