import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-timeout/index.ts';
import { sitesOf } from '../../../src/recognisers/index.ts';
import { programOf } from '../../support/program.ts';

function judged(text: string, dependencies = {}) {
  const program = programOf({ 'a.ts': text, 'package.json': JSON.stringify({ dependencies }) });
  return rule.judgeSites(sitesOf(program, 'a.ts'), {})[0];
}

const signal = 'signal: AbortSignal.timeout(5000)';
const expo = "import { Expo } from 'expo-server-sdk'; const c = new Expo({ OPTIONS }); await c.sendPushNotificationsAsync([]);";
const mysql =
  "import { DataSource } from 'typeorm'; const c = new DataSource({ type: 'mysql', host: 'db', OPTIONS }); await c.query('SELECT 1');";
const queryTimeout = 'enableQueryTimeout: true, maxQueryExecutionTime: 5000';

describe('advised SDK options', () => {
  it.each([
    [
      'resend',
      '6.38.0',
      "import { Resend } from 'resend'; const c = new Resend('k'); export const send = (mail) => c.emails.send(mail, { OPTIONS });",
      signal,
      "idempotencyKey: 'k'",
      'holds',
    ],
    [
      'expo-server-sdk',
      '7.2.0',
      `import { Agent } from 'undici'; ${expo}`,
      'httpAgent: new Agent({ headersTimeout: 10000, bodyTimeout: 10000 })',
      'httpAgent: new Agent({ connections: 2 })',
      'holds',
    ],
    [
      'expo-server-sdk',
      '3.15.0',
      `import { HttpsAgent } from 'agentkeepalive'; import https from 'node:https'; ${expo}`,
      'httpAgent: new HttpsAgent({ timeout: 10000 })',
      'httpAgent: new https.Agent({ timeout: 10000 })',
      'holds',
    ],
    [
      'twitter-api-v2',
      '1.31.0',
      "import { TwitterApi } from 'twitter-api-v2'; const c = new TwitterApi('t', { OPTIONS }); await c.v2.me();",
      'plugins: [{ onBeforeRequestConfig({ params }) { params.timeout ??= 10000; } }]',
      'compression: false',
      'unknown',
    ],
    ['typeorm', '0.3.27', mysql, queryTimeout, 'maxQueryExecutionTime: 200', 'holds'],
    [
      'typeorm',
      '1.1.1',
      "import { TypeOrmModule } from '@nestjs/typeorm'; export const m = TypeOrmModule.forRootAsync({ useFactory: () => ({ type: 'mysql', host: 'db', OPTIONS }) });",
      queryTimeout,
      'enableQueryTimeout: true',
      'holds',
    ],
    [
      '@google-cloud/storage',
      '9.0.0',
      "import { Storage } from '@google-cloud/storage'; const c = new Storage({ timeout: 600000, OPTIONS }); await c.bucket('b').file('f').download();",
      'retryOptions: { autoRetry: false }',
      'retryOptions: { maxRetries: 3 }',
      'holds',
    ],
    [
      '@upstash/vector',
      '1.2.3',
      "import { Index } from '@upstash/vector'; const c = new Index({ OPTIONS }); await c.info();",
      'signal: () => AbortSignal.timeout(10000)',
      'retry: false',
      'holds',
    ],
  ])('%s %s: the advice clears the finding, and a near miss keeps it', (name, version, code, cure, nearMiss, verdict) => {
    const given = (options: string) => judged(code.replace('OPTIONS', options), { [name]: version });
    expect(given(nearMiss)?.verdict).toBe('breaks');
    expect(given(nearMiss)?.message).toContain(cure);
    expect(given(cure)?.verdict).toBe(verdict);
  });

  it('reports enableQueryTimeout in a TypeORM that lacks it', () => {
    expect(judged(mysql.replace('OPTIONS', queryTimeout), { typeorm: '0.3.20' })?.verdict).toBe('breaks');
  });

  it.each([
    ['4.1.5', 'breaks'],
    ['5.0.2', 'holds'],
    ['5.3.0', 'holds'],
  ])('google-spreadsheet %s without options %s', (version, verdict) => {
    const code = "import { GoogleSpreadsheet } from 'google-spreadsheet'; const c = new GoogleSpreadsheet('id', {}); await c.loadInfo();";
    expect(judged(code, { 'google-spreadsheet': version })?.verdict).toBe(verdict);
  });
});

describe('a library with no known option', () => {
  const linear = (options: string, uses: string) =>
    judged(
      `import { LinearClient } from '@linear/sdk'; import { agent } from 'agents'; const c = new LinearClient({ ${options} }); ${uses}`,
    );
  const use = "await c.issue('a');";
  const signalled = `await c.issue('a', { ${signal} });`;

  it('names the checked version in its finding', () => {
    expect(linear('', use)?.message).toMatch(/no timeout option is known in version \d+\.\d+\.\d+/);
  });

  it.each([
    [signal, use, 'unknown'],
    ['timeout: 5000', use, 'unknown'],
    ['...{ httpAgent: agent }', use, 'unknown'],
    [`fetchOptions: { ${signal} }`, use, 'unknown'],
    ['', signalled, 'unknown'],
    ['', `c.setAgent(agent); ${use}`, 'unknown'],
    ['', `c.http.defaults.timeout = 5000; ${use}`, 'unknown'],
    ['', signalled + use, 'breaks'],
    ['', `agent.timeout = 5000; ${use}`, 'breaks'],
    ["timeout: 0, agent: 'billing', signal: undefined", use, 'breaks'],
  ])('with { %s } and "%s" gives %s', (options, uses, verdict) => {
    expect(linear(options, uses)?.verdict).toBe(verdict);
  });

  it.each([
    ['timeout: 5000', 'breaks'],
    ['agent', 'unknown'],
    ['agent, timeout: 5000', 'unknown'],
  ])('a Cloudinary API call with { %s } gives %s', (options, verdict) => {
    expect(
      judged(`import { v2 } from 'cloudinary'; import { agent } from 'agents'; await v2.api.resources({ ${options} });`)?.verdict,
    ).toBe(verdict);
  });
});
