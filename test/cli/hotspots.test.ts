import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import plugin from '../../src/eslint/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const CODE = 'export async function free(store, id) { await store.delete(`lock/${id}`); }\n';
const FINDING = "export const load = () => fetch('https://stock.acme.dev/items');\n";
const IGNORE = '// fallacies-ignore-next-line require-lock-owner-check';
const QUESTION = 'Can only the current holder release it?';
const SIGNED = 'why: Checked., by: platform, expires: 2999-01-01';

function project(code = CODE, answer?: string): string {
  const answers = answer === undefined ? {} : { 'design-review.yml': `version: 1\n${answer}\n` };
  return scratch({ 'package.json': '{}', 'src/main.js': code, ...answers });
}

const listed = async (root: string) => (await checkJson(root, '--show', 'hotspots')).hotspots ?? [];

async function reviewed(root: string) {
  const review = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  return review.guidelines.flatMap(({ items }) => items).find(({ id }) => id === '7.3');
}

describe('hotspots', () => {
  it('are shown by check only when asked for, and fail nothing', async () => {
    const root = project();
    expect(await checkJson(root)).not.toHaveProperty('hotspots');
    const report = await checkJson(root, '--show', 'unknown,hotspots');
    expect(report).toMatchObject({ unknown: [], hotspots: [{ rule: 'require-lock-owner-check' }] });
    expect(violations('findings', report)).toEqual([]);
    const { code, stdout } = await fallacies(root, 'check', '--show', 'hotspots', '--show', 'unknown', '--fail-on', 'low');
    expect(code).toBe(0);
    expect(stdout).toContain(QUESTION);
  });

  it('with one cause share a question, and keep their fingerprints', async () => {
    const fanOut = (name: string): string =>
      `export const ${name} = (urls) => Promise.all(urls.map((url) => fetch(url, { signal: AbortSignal.timeout(900) })));\n`;
    const root = project(fanOut('warm') + fanOut('probe'));
    const report = await checkJson(root, '--show', 'hotspots');
    expect(violations('findings', report)).toEqual([]);
    const { stdout } = await fallacies(root, 'check', '--show', 'hotspots');
    expect(stdout.match(/short\?/g)).toHaveLength(1);
    expect(stdout).toContain('also src/main.js:2');
    expect(report.hotspots?.map(({ fingerprint }) => stdout.includes(`id ${fingerprint.slice(0, 8)}\n`))).toEqual([true, true]);
  });

  it('are settled by the command and the id that the terminal prints', async () => {
    const root = project();
    const { stdout } = await fallacies(root, 'check', '--show', 'hotspots');
    const [, id = ''] = /^ {2}id (\w+)$/m.exec(stdout) ?? [];
    const [, command = ''] = /run: npx --no-install fallacies (.+)/.exec(stdout) ?? [];
    expect(await fallacies(root, ...command.replace('ID', id).split(' '), '--by', 'platform')).toMatchObject({ code: 0 });
    expect(await listed(root)).toEqual([]);
  });

  it('are counted in the summary, for the given paths', async () => {
    const root = scratch({ 'package.json': '{}', 'src/a.js': CODE, 'src/b.js': CODE });
    expect((await fallacies(root, 'check')).stdout).toContain(
      'no findings in 2 files; 2 open hotspots for a person to judge: --show hotspots',
    );
    expect((await checkJson(root, 'src/a.js')).summary.hotspots).toBe(1);
    expect((await fallacies(root, 'check', 'src/a.js')).stdout).toMatch(/1 open hotspot for a person to judge(?!:)/);
  });

  it('are only counted in a failing run, and otherwise listed after findings, three at most, unless the run is quiet', async () => {
    const files = Object.fromEntries(['a', 'b', 'c', 'd'].map((name) => [`${name}.js`, CODE.replaceAll('store', name)]));
    const root = scratch({ ...files, 'load.js': FINDING });
    const failing = await fallacies(root, 'check');
    expect([failing.code, failing.stdout.match(/ hotspot |4 open hotspots/g)]).toEqual([1, ['4 open hotspots']]);
    const { stdout } = await fallacies(root, 'check', '--fail-on', 'never');
    expect(stdout.match(/load\.js:1|do not fail the run| hotspot |4 open hotspots/g)?.join('|')).toBe(
      'load.js:1|do not fail the run| hotspot | hotspot | hotspot |4 open hotspots',
    );
    expect((await fallacies(root, 'check', '--quiet')).stdout).not.toContain('hotspot');
  });

  it('name their code where a failing run lists them', async () => {
    const lock = 'export async function run(store, id) { await store.update({ id }, { lockedBy: id }); }';
    const { stdout } = await fallacies(scratch({ 'a.js': lock, 'load.js': FINDING }), 'check');
    expect(stdout).toMatch(/a\.js:1:\d+ {2}hotspot {2}\S+ {2}`store\.update`/);
  });

  it('are counted with a note when the answers have a mistake', async () => {
    const { code, stdout, stderr } = await fallacies(project(CODE, 'hotspots:\n  main.js: no'), 'check');
    expect(code).toBe(0);
    expect(stdout).toContain('1 open hotspot');
    expect(stderr).toMatch(/design-review.yml:3.*without their answers/);
  });

  it.each(['md', 'html', 'summary'])('are in the %s review', async (format) => {
    expect((await fallacies(project(), 'review', '--format', format)).stdout).toMatch(/loses its lock\?[^☐]+main\.js:1/);
  });

  it('have their question in the JSON review', async () => {
    expect((await reviewed(project()))?.hotspots).toMatchObject([
      { status: 'open', question: expect.stringContaining(QUESTION) as string },
    ]);
  });

  it.each([
    [' -- one process', 'pass', 0],
    ['', 'partial', 1],
    [' -- one process until 2001-01-01', 'partial', 1],
  ])('with the suppression "%s" make the item %s', async (reason, verdict, open) => {
    const root = project(`${IGNORE}${reason}\n${CODE}`);
    expect(await reviewed(root)).toMatchObject({ verdict });
    expect(await listed(root)).toHaveLength(open);
    expect((await checkJson(root)).summary.hotspots).toBe(open);
    expect((await fallacies(root, 'check')).stderr).not.toContain('covers nothing');
  });

  it.each([
    [`{ answer: yes, ${SIGNED} }`, 'pass', 0],
    [`{ answer: accepted, ${SIGNED} }`, 'accepted', 0],
    ['no', 'fail', 1],
    ['yes', 'partial', 1],
  ])('with the answer %s make the item %s, after lines have moved', async (answer, verdict, open) => {
    const [hotspot] = await listed(project());
    const root = project(`\n\n${CODE}`, `hotspots:\n  ${hotspot?.fingerprint ?? ''}: ${answer}`);
    expect(await reviewed(root)).toMatchObject({ verdict });
    expect(await listed(root)).toHaveLength(open);
    expect((await checkJson(root)).summary.hotspots).toBe(open);
  });

  it('are settled by an answer to their item', async () => {
    const root = project(CODE, `answers:\n  7.3: { answer: yes, ${SIGNED} }`);
    expect(await reviewed(root)).toMatchObject({ verdict: 'pass', hotspots: [{ status: 'settled' }] });
  });

  it.each([
    ['0'.repeat(32), 'matches no hotspot'],
    ['main.js', 'is not a fingerprint'],
  ])('report the key %s', async (key, message) => {
    const { stderr } = await fallacies(project(CODE, `hotspots:\n  ${key}: no`), 'review');
    expect(stderr).toMatch(new RegExp(`design-review.yml:3.*${message}`));
  });

  it('get blank entries from init', async () => {
    const written = parse((await fallacies(project(), 'init', '--print')).stdout) as { hotspots: object };
    expect(Object.keys(written.hotspots)).toEqual((await listed(project())).map(({ fingerprint }) => fingerprint));
    expect(violations('answers', written)).toEqual([]);
  });

  it('are off in ESLint unless their rule is named', () => {
    const cwd = project();
    const lint = (code: string, rules: Linter.RulesRecord) =>
      new Linter({ cwd }).verify(code, [plugin.configs.all, { rules }], `${cwd}/src/main.js`);
    expect(lint(CODE, {})).toEqual([]);
    expect(lint(CODE, { 'fallacies/hotspots': 'warn' })).toMatchObject([{ ruleId: 'fallacies/hotspots', severity: 1, line: 1 }]);
    expect(lint(`${IGNORE} -- one process\n${CODE}`, { 'fallacies/hotspots': 'warn' })).toEqual([]);
  });
});

describe('check with nothing to report', () => {
  const clean = 'export const one = 1;\n';
  const files = {
    'package.json': '{}',
    'src/one.js': clean,
    'src/[id].js': clean,
    'src/lib/two.js': clean,
    'src/free.js': CODE,
    'src/load.js': FINDING,
  };

  it.each([
    [['one.js'], 'one.js'],
    [['[id].js'], "'[id].js'"],
    [['lib'], 'lib/two.js'],
    [['one.js', 'lib/two.js'], undefined],
    [['one.js', '--quiet'], undefined],
    [['free.js'], undefined],
    [['load.js'], undefined],
  ])('given %j points to explain for %s', async (args, file) => {
    const { stdout } = await fallacies(`${scratch(files)}/src`, 'check', ...args);
    expect(/recognised: npx --no-install fallacies explain (.*)/.exec(stdout)?.[1]).toBe(file);
  });
});
