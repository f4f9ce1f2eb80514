import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const BOSS = `import PgBoss from 'pg-boss'; const boss = new PgBoss(process.env.DATABASE_URL);
async function mail(job) { await fetch('https://mail.example.com', { method: 'POST', body: job.data }); }
async function bill(job) { await fetch('https://bill.example.com', { method: 'POST', body: job.data }); }
`;
const TEMPORAL = `import { Worker } from '@temporalio/worker'; import * as activities from './activities';
await Worker.create({ workflowsPath: require.resolve('./workflows'), activities, taskQueue: 'shop' });`;
const ACTIVITIES = `export async function ship(id) { await fetch('https://carrier.example.com', { method: 'POST', body: id }); }`;
const WORKFLOWS = `import { proxyActivities } from '@temporalio/workflow'; import type * as activities from './activities';
const { ship } = proxyActivities<typeof activities>({ startToCloseTimeout: '1m' });
export async function fulfil(id) { await ship(id); }`;

function project(main: string, others: Readonly<Record<string, string>> = {}): string {
  const manifest = { name: 'shop', scripts: { start: 'tsx main.ts' }, dependencies: { 'pg-boss': '^10.1.0' } };
  return scratch({ 'package.json': JSON.stringify(manifest), 'main.ts': main, ...others });
}

async function unseenIn(root: string): Promise<Review['unseenWork']> {
  return (JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review).unseenWork;
}

describe('the question about unseen background work', () => {
  it.each([
    [
      'an untraced wrapper',
      'no send or worker was traced',
      `import PgBoss from 'pg-boss'; import { hold } from 'holder'; await hold(PgBoss).work('mail', run);`,
    ],
    ['a client whose calls are not seen', 'no send or worker was traced', `${BOSS} import { start } from 'runner'; start(boss);`],
    [
      'a handler of another package',
      'the code that one of its workers runs',
      `${BOSS} import { run } from 'runner'; await boss.work('mail', run);`,
    ],
    [
      'a loop',
      'this code handles several kinds',
      `${BOSS} for (const [name, run] of Object.entries({ mail, bill })) await boss.work(name, run);`,
    ],
    [
      'a callback for each job',
      'this code handles several kinds',
      `${BOSS} [{ name: 'mail', run: mail }, { name: 'bill', run: bill }].forEach((one) => boss.work(one.name, (job) => one.run(job)));`,
    ],
    [
      'a wrapper that a loop calls',
      'this code handles several kinds',
      `${BOSS} function register(name, run) { return boss.work(name, run); }
      await register('first', mail);
      for (const [name, run] of Object.entries({ mail, bill })) await register(name, run);`,
    ],
    [
      'a table of handlers',
      'this code handles several kinds',
      `${BOSS} const table = { mail, bill }; await boss.work('all', async (job) => { await table[job.data.kind](job); });`,
    ],
    [
      'a registry of handlers',
      'this code handles several kinds',
      `${BOSS} export const registry = new Map(); await boss.work('all', async (job) => { await registry.get(job.data.kind).run(job); });`,
    ],
    ['a send without any worker', 'no worker was found', `${BOSS} await boss.send('mail', {});`],
  ])('is asked for %s', async (_, reason, main) => {
    expect(await unseenIn(project(main))).toMatchObject([{ what: expect.stringMatching(`^shop uses pg-boss, but ${reason}`) as string }]);
  });

  it.each([
    ['direct registrations', `${BOSS} await boss.work('mail', mail); await boss.work('bill', bill); await boss.send('mail', {});`],
    [
      'a wrapper whose callers are listed',
      `${BOSS} function register(name, run) { return boss.work(name, async (job) => { await run(job); }); }
      await register('mail', mail);
      await register('bill', bill);`,
    ],
    ['several copies of one worker', `${BOSS} for (const _ of [1, 2]) await boss.work('mail', mail);`],
    ['a queue named by a setting', `${BOSS} await boss.work(process.env.QUEUE, mail); await boss.send('mail', {});`],
    ['an import of types', `import type PgBoss from 'pg-boss'; export let boss: PgBoss; await fetch('https://example.com');`],
  ])('is not asked for %s', async (_, main) => {
    expect(await unseenIn(project(main))).toBeUndefined();
  });

  it('names the queues that no worker serves', async () => {
    const root = project(`${BOSS} await boss.work('mail', mail); await boss.send('mail', {}); await boss.send('bill', {});`);
    expect(await unseenIn(root)).toMatchObject([{ what: 'shop uses pg-boss, but no worker was found for what is sent to bill.' }]);
  });

  it('is asked once for a package that the catalog lacks', async () => {
    const root = project(`import kue from 'kue'; kue.createQueue().process('mail', async () => {});`);
    expect(await unseenIn(root)).toHaveLength(1);
  });

  it('is asked for a Temporal worker until its workflows are listed', async () => {
    expect(await unseenIn(project(TEMPORAL, { 'activities.ts': ACTIVITIES }))).toMatchObject([
      { what: expect.stringContaining('the workflows that its worker loads') as string },
    ]);
    const listed = project(`import './workflows'; ${TEMPORAL}`, { 'activities.ts': ACTIVITIES, 'workflows.ts': WORKFLOWS });
    expect(await unseenIn(listed)).toBeUndefined();
  });

  it.each(['summary', 'markdown', 'html'])('stands under "What was not seen" in %s', async (format) => {
    const { stdout } = await fallacies(project(`${BOSS} await boss.send('mail', {});`), 'review', '--format', format);
    expect(stdout).toMatch(/What was not seen.+no worker was found/s);
  });
});
