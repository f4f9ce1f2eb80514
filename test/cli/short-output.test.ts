import { describe, expect, it } from 'vitest';
import { cures } from '../../rules/shared/advice/cures.ts';
import { installedFile } from '../../src/discover/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const project = (files: Readonly<Record<string, string>>): string => scratch({ 'package.json': '{}', ...files });
const UNTIMED = "import axios from 'axios';\nexport const load = () => axios.get('https://orders.acme.dev');\n";

describe('the findings of one lock', () => {
  it('give missing fencing an entry of its own', async () => {
    const cwd = project({
      'a.ts': `import Redis from 'ioredis'; import axios from 'axios'; import { Pool } from 'pg';
        const pool = new Pool({ query_timeout: 1000 }); const redis = new Redis({ commandTimeout: 1000 });
        export async function settle(id: string) {
          if (!(await redis.set('lock:' + id, '1', 'PX', 5000, 'NX'))) return;
          const { data } = await axios.get('https://prices.acme.dev', { timeout: 30000 });
          await pool.query('UPDATE accounts SET balance = $2 WHERE id = $1', [id, data]);
          await redis.del('lock:' + id);
        }`,
    });
    const { stdout } = await fallacies(cwd, 'check', '--rule', 'require-fencing', '--rule', 'no-lease-shorter-than-work');
    expect(stdout).toMatch(/^a\.ts:4:\d+ .* no-lease-shorter-than-work$/m);
    expect(stdout).toMatch(/^a\.ts:4:\d+ .* require-fencing$/m);
  });
});

describe('a clock version', () => {
  const { message, increment } = cures.storeVersion.variants;
  const send = "await producer.send({ topic: 'orders', messages: [{ value: JSON.stringify({ id, version }) }] });";
  const update = "await pool.query('UPDATE orders SET version = $2 WHERE id = $1', [id, version]);";

  it.each([
    [send, message],
    ["await redis.publish('orders', JSON.stringify({ id, version }));", message],
    ['await sqs.send(new SendMessageCommand({ QueueUrl: url, MessageBody: JSON.stringify({ id, version }) }));', message],
    [update, increment],
    [send + update, increment],
  ])('in %s gets the advice that fits', async (body, fix) => {
    const cwd = project({
      'a.ts': `import { Kafka } from 'kafkajs'; import Redis from 'ioredis'; import { Pool } from 'pg';
        import { SQSClient, SendMessageCommand } from '@aws-sdk/client-sqs';
        const producer = new Kafka({}).producer(); const redis = new Redis(); const pool = new Pool(); const sqs = new SQSClient({});
        export async function change(id: string, url: string) { const version = Date.now(); ${body} }`,
    });
    const { findings } = await checkJson(cwd, '--rule', 'no-wall-clock-ordering');
    expect(findings.map((finding) => finding.message)).toEqual([expect.stringContaining(fix)]);
  });
});

describe('hotspots', () => {
  it('are only counted once there is a baseline, unless they are asked for', async () => {
    const cwd = project({
      'a.ts': `import axios from 'axios';
        export const pay = (order: object) => axios.post('https://pay.acme.dev/charges', order);`,
    });
    const output = async (...flags: readonly string[]): Promise<string> => (await fallacies(cwd, 'check', ...flags)).stdout;
    const listed = /a\.ts:2:\d+ {2}hotspot/;
    expect(await output()).toMatch(listed);
    await fallacies(cwd, 'baseline');
    expect(await output()).toMatch(
      /^no new findings in 1 file; 1 in the baseline; 1 open hotspot for a person to judge: --show hotspots.*\nPassed: no new .*\n$/,
    );
    expect(await output('--show', 'hotspots')).toMatch(listed);
    expect(await output('--no-baseline')).toMatch(listed);
    expect(await output('--format', 'compact')).toContain('hotspot');
  });
});

describe('a run without findings', () => {
  const EMPTY = 'export const one = 1;\n';
  const tooling = { 'scripts/a.ts': UNTIMED, 'scripts/b.ts': UNTIMED };
  const pageIn = async (files: Readonly<Record<string, string>>): Promise<string | undefined> =>
    /^Most files were not judged\. .* see (.+)$/m.exec((await fallacies(project(files), 'check')).stdout)?.[1];

  it('points to the page on silence if most files were skipped', async () => {
    expect(await pageIn({ ...tooling, 'a.ts': EMPTY })).toBe(installedFile('docs/troubleshooting.md'));
  });

  it.each([
    ['most files were judged', { ...tooling, 'a.ts': EMPTY, 'b.ts': EMPTY, 'c.ts': EMPTY }],
    ['the skipped files are tests', { 'a.ts': EMPTY, 'a.test.ts': EMPTY, 'b.test.ts': EMPTY }],
    ['there is a finding', { ...tooling, 'a.ts': UNTIMED }],
  ])('does not if %s', async (_, files) => {
    expect(await pageIn(files)).toBeUndefined();
  });
});

it("the library's option `rules` takes the plugin's prefix", async () => {
  const { findings } = await analyse({ root: project({ 'a.ts': UNTIMED }), contexts: ['server'], rules: ['fallacies/require-timeout'] });
  expect(findings.map(({ rule }) => rule)).toEqual(['require-timeout']);
});
