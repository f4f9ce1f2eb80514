import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { Workspace } from '../../src/engine/index.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

/** A misspelt option keeps its duration, so its edit is not fitted to a limit. */
const request = (name: string) =>
  `export async function ${name}() {\n  return (await fetch('https://${name}.acme.dev', { timeout: 30000 })).json();\n}\n`;

const lockedJob = (seconds: number) => `import Redis from 'ioredis';
import { catalog } from './catalog';
const redis = new Redis({ commandTimeout: 500 });
async function withLock(key, seconds, work) {
  if (!(await redis.set('lock:' + key, '1', 'EX', seconds, 'NX'))) throw new Error('busy');
  try { return await work(); } finally { await redis.del('lock:' + key); }
}
export async function tick() {
  try { await withLock('catalog', ${seconds}, catalog); } catch (error) { console.error(error); }
}
`;

/** Calls the functions of these files in turn, under a lease of 20 s. */
const jobOf = (...names: string[]) =>
  lockedJob(20)
    .replace("import { catalog } from './catalog';", names.map((name) => `import { ${name} } from './${name}';`).join('\n'))
    .replace('catalog);', `async () => { ${names.map((name) => `await ${name}();`).join(' ')} });`);

const slowLoop = `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export async function catalog() {
  for (let attempt = 0; attempt < 3; attempt++) {
    try { return await fetch('https://depot.acme.dev', { timeout: 4000 }); } catch (error) {
      if (attempt === 2) throw error;
      await sleep(100 * 2 ** attempt * Math.random());
    }
  }
}
`;
const timedCatalog =
  "import pTimeout from 'p-timeout';\nimport { catalog } from './catalog';\nexport const list = () => pTimeout(catalog(), { milliseconds: 10000 });\n";

async function fix(files: Record<string, string>, ...flags: string[]) {
  const dependencies = { ioredis: '5.4.1', 'p-timeout': '6.1.4' };
  const sources: Record<string, string> = {
    'a.ts': request('a'),
    'catalog.ts': request('catalog'),
    'y.ts': request('y'),
    'z.ts': request('z'),
    ...files,
  };
  const cwd = scratch({ 'package.json': JSON.stringify({ dependencies }), ...sources });
  await runCli(['baseline'], { cwd, analyse });
  const { stdout } = await runCli(['fix', ...flags], { cwd, analyse });
  const edited = Object.keys(sources).filter((path) => readFileSync(join(cwd, path), 'utf8') !== sources[path]);
  return { text: stdout.replaceAll(/\s+/g, ' '), edited, check: await runCli(['check'], { cwd, analyse }) };
}

describe('an edit that would add a blocking finding', () => {
  it.each([[[]], [['--rule', 'no-ineffective-timeout']], [['a.ts', 'catalog.ts', 'y.ts', 'z.ts']]])(
    'is left out with %j, and the others are made',
    async (flags) => {
      const { text, edited, check } = await fix({ 'job.ts': lockedJob(20) }, '--unsafe', ...flags);
      expect(text).toMatch(/skipped catalog\.ts\S+ \S+ the edit would add a high finding of no-lease-shorter-than-work in job\.ts: .*20 s/);
      expect([edited, check.code]).toEqual([['a.ts', 'y.ts', 'z.ts'], 0]);
    },
  );

  it('is found if the new finding stands on a loop around it', async () => {
    const { text, edited, check } = await fix({ 'catalog.ts': slowLoop, 'list.ts': timedCatalog }, '--unsafe');
    expect(text).toContain('finding of no-timeout-inversion');
    expect([edited, check.code]).toEqual([['a.ts', 'y.ts', 'z.ts'], 0]);
  });

  it('is left out wherever it stands among the others', async () => {
    const locking = (name: string) => lockedJob(20).replaceAll('catalog', name);
    const { edited, check } = await fix({ 'first.ts': locking('a'), 'last.ts': locking('z') }, '--unsafe');
    expect([edited, check.code]).toEqual([['catalog.ts', 'y.ts'], 0]);
  });

  it('is left out many times over, and the harmless edit beside each is made', async () => {
    const names = Array.from({ length: 8 }, (_, at) => `late${at}`);
    const timed = (name: string) => `${request(name)}${request(`free${name}`)}
      import pTimeout from 'p-timeout';\nexport const list = () => pTimeout(${name}(), { milliseconds: 10000 });`;
    const { text, check } = await fix(Object.fromEntries(names.map((name) => [`${name}.ts`, timed(name)])), '--unsafe');
    expect(text.match(/would add a medium finding of no-timeout-inversion/g)).toHaveLength(8);
    expect(text.match(/fixed late/g)).toHaveLength(8);
    expect(check.code).toBe(0);
  });

  it('is not taken for a harmless one under the same lock', async () => {
    const work = "async () => { await fetch('https://quick.acme.dev', { timeout: 1000 }); await catalog(); });";
    const { edited, check } = await fix({ 'job.ts': lockedJob(20).replace('catalog);', work) }, '--unsafe');
    expect([edited, check.code]).toEqual([['a.ts', 'y.ts', 'z.ts', 'job.ts'], 0]);
  });

  it.each([
    ['two that are too long together', [15, 15], ['step1.ts']],
    ['three of which one fits', [15, 15, 15], ['step1.ts', 'step2.ts']],
    ['a harmless one after a harmful one', [30, 1], ['step0.ts']],
  ])('is told from the others under one lock: %s', async (_, seconds, refused) => {
    const steps = Object.fromEntries(seconds.map((own, at) => [`step${at}.ts`, request(`step${at}`).replace('30000', `${own}000`)]));
    const { edited, check } = await fix({ ...steps, 'job.ts': jobOf(...seconds.map((_own, at) => `step${at}`)) }, '--unsafe');
    expect([Object.keys(steps).filter((path) => !edited.includes(path)), check.code]).toEqual([refused, 0]);
  });

  it('is not taken for a harmless one under a second lock around it', async () => {
    const files = { 'one.ts': jobOf('catalog'), 'two.ts': jobOf('catalog', 'z'), 'z.ts': request('z').replace('30000', '1000') };
    expect((await fix(files, '--unsafe')).edited).toEqual(['a.ts', 'y.ts', 'z.ts']);
  });

  it('does not count against another edit once a second lock refuses it', async () => {
    const files = {
      'one.ts': jobOf('catalog', 'y'),
      'two.ts': jobOf('catalog', 'z').replace("'catalog', 20", "'other', 10"),
      'catalog.ts': request('catalog').replace('30000', '15000'),
      'y.ts': request('y').replace('30000', '10000'),
      'z.ts': request('z').replace('30000', '1000'),
    };
    const { edited, check } = await fix(files, '--unsafe');
    expect([edited, check.code]).toEqual([['a.ts', 'y.ts', 'z.ts'], 0]);
  });

  it('is found under each of several locks', async () => {
    const files = Array.from({ length: 4 }, (_, at) => [
      [`job${at}.ts`, jobOf(`first${at}`, `second${at}`)] as const,
      ...[`first${at}`, `second${at}`].map((name) => [`${name}.ts`, request(name).replace('30000', '15000')] as const),
    ]);
    const { text } = await fix(Object.fromEntries(files.flat()), '--unsafe');
    expect([text.match(/fixed first/g)?.length, text.match(/skipped second/g)?.length]).toEqual([4, 4]);
  });

  it('costs one more analysis, which also verifies the other edits', async () => {
    const judge = vi.spyOn(Workspace.prototype, 'judge');
    onTestFinished(() => judge.mockRestore());
    const analysesWith = async (seconds: number) => {
      judge.mockClear();
      await fix({ 'job.ts': lockedJob(seconds) }, '--unsafe');
      return judge.mock.calls.length;
    };
    expect(await analysesWith(20)).toBe((await analysesWith(120)) + 1);
  });

  it('is made once the lock is long enough', async () => {
    expect((await fix({ 'job.ts': lockedJob(120) }, '--unsafe')).edited).toContain('catalog.ts');
  });
});
