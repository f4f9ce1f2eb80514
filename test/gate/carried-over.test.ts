/** What the gates say of a finding that is carried over, that got worse, or whose entry is spent. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import plugin from '../../src/eslint/index.ts';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const BASELINE = 'fallacies-baseline.json';
const SINCE = ['--new-since', 'HEAD'];
const CONFIGS = ['check', 'recommended'] as const;
const LOCAL = 'http://localhost:4000';
const REMOTE = 'https://tides.example';
const loading = (...urls: string[]) => `export async function load() {\n${urls.map((url) => `  await fetch('${url}');\n`).join('')}}\n`;
/** A request to the same machine is a low finding if a route waits for it. */
const serving = (name: string, file: string) =>
  `import express from 'express';\nimport { ${name} } from './${file}';\nexpress().get('/', async (req, res) => res.json(await ${name}())).listen(80);\n`;
const read = (root: string, file: string) => readFileSync(path.join(root, file), 'utf8');

async function accepted(files: Record<string, string>) {
  const root = scratch({ 'package.json': '{}', ...files });
  await fallacies(root, 'baseline');
  return commitAll(root);
}

function lint(root: string, name: (typeof CONFIGS)[number], file: string, text = read(root, file), settings = {}) {
  return new Linter({ cwd: root })
    .verify(text, [plugin.configs.parser, plugin.configs[name], { settings }], path.join(root, file))
    .map(({ message }) => message);
}

describe('a finding that is carried over', () => {
  it('is listed in one line, and in the JSON apart from the findings', async () => {
    const root = commitAll(scratch({ 'a.js': fetching('old') }));
    write(root, 'a.js', `\n${fetching('other')}`);
    const { code, stderr } = await fallacies(root, 'check', ...SINCE);
    expect([code, stderr]).toEqual([0, 'note: a.js:3: this require-timeout finding is carried over from a.js:2 in the merge base\n']);
    expect((await fallacies(root, 'check', ...SINCE, '--format', 'md')).stdout).toContain(
      '| high | `a.js:3` | require-timeout | `a.js:2` |',
    );
    const report = await checkJson(root, ...SINCE);
    expect(report).toMatchObject({
      findings: [],
      carriedOver: [{ rule: 'require-timeout', severity: 'high', at: { path: 'a.js', line: 3 }, from: { path: 'a.js', line: 2 } }],
      summary: { preexisting: 1 },
    });
    expect(violations('findings', report)).toEqual([]);
  });

  it('is not one that only moved', async () => {
    const root = commitAll(scratch({ 'a.js': fetching('old') }));
    write(root, 'a.js', '');
    write(root, 'b.js', fetching('old'));
    expect(await checkJson(root, ...SINCE)).not.toHaveProperty('carriedOver');
  });

  it('is the edited call, and not a low one that is added above it', async () => {
    const root = await accepted({ 'a.js': loading(REMOTE), 'main.js': serving('load', 'a.js') });
    write(root, 'a.js', loading(LOCAL, 'https://other.example'));
    for (const gate of [[], ['--no-baseline', ...SINCE]]) expect(await reported(root, ...gate)).toEqual(['a.js:2']);
  });

  it('is not a call beside one that a helper of another file now makes', async () => {
    const helper = 'export const get = (url) => fetch(url, { signal: AbortSignal.timeout(900) });';
    const root = commitAll(scratch({ 'a.js': loading(`${REMOTE}/a`), 'get.js': helper }));
    write(root, 'a.js', `import { get } from './get.js';\n${loading(`${REMOTE}/a`, `${REMOTE}/b`).replace('fetch', 'get')}`);
    expect(await reported(root, ...SINCE)).toEqual(['a.js:4']);
  });

  it('is never taken from a file that differs too much to compare, though code may move out of it', async () => {
    const filler = (word: string) => Array.from({ length: 1600 }, (_, index) => `// ${word} ${index}\n`).join('');
    const root = commitAll(scratch({ 'a.js': filler('old') + loading(`${REMOTE}/a`, `${REMOTE}/b`) }));
    write(root, 'a.js', loading(`${REMOTE}/c`) + filler('new'));
    write(root, 'b.js', loading(`${REMOTE}/b`));
    expect(await reported(root, ...SINCE)).toEqual(['a.js:2']);
  });
});

describe('a finding whose severity rose', () => {
  const tide = "import { TIDES } from './config.js';\nexport const tide = async () => await fetch(`${TIDES}/today`);\n";
  const config = (url: string) => `export const TIDES = '${url}';\n`;
  const LOW = { 'tide.js': tide, 'config.js': config(LOCAL), 'main.js': serving('tide', 'tide.js') };
  const REASON = 'is shown again because its rule now rates it high, and rated it low in';

  it('is new at each gate, also after pruning, until it is accepted again', async () => {
    const root = await accepted(LOW);
    write(root, 'config.js', config(REMOTE));
    await fallacies(root, 'baseline', '--prune');
    const runs = [await fallacies(root, 'check'), await fallacies(root, 'check', '--no-baseline', ...SINCE)];
    expect(runs).toMatchObject(
      ['the baseline', 'the merge base'].map((source) => ({ code: 1, stderr: expect.stringContaining(`${REASON} ${source}`) as unknown })),
    );
    for (const name of CONFIGS) expect(lint(root, name, 'tide.js'), name).toEqual([expect.stringContaining(REASON)]);
    await fallacies(root, 'baseline');
    expect(await reported(root)).toEqual([]);
  });

  it('is accepted by an entry without a severity, until pruning adds it', async () => {
    const root = await accepted(LOW);
    write(root, BASELINE, read(root, BASELINE).replace(/,\s*"severity": "low"/, ''));
    write(root, 'config.js', config(REMOTE));
    expect(await reported(root)).toEqual([]);
    await fallacies(root, 'baseline', '--prune');
    expect(read(root, BASELINE)).toContain('"severity": "high"');
  });

  it('is not one that the settings raise', async () => {
    const root = await accepted(LOW);
    write(root, 'fallacies.config.json', JSON.stringify({ rules: { 'require-timeout': 'critical' } }));
    expect((await checkJson(root, '--no-baseline')).findings).toMatchObject([{ severity: 'critical' }]);
    expect([await reported(root), lint(root, 'check', 'tide.js')]).toEqual([[], []]);
  });

  it.each(CONFIGS)('is not one that only its callers make low, under configs.%s', async (name) => {
    const text = `export async function load() {
  for (let attempt = 0; attempt < 5; attempt++) {
    try {
      return await fetch('${REMOTE}', { signal: AbortSignal.timeout(900) });
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 200 * 2 ** attempt));
    }
  }
}\n`;
    const root = await accepted({ 'a.js': text, 'main.js': "import { load } from './a.js';\nawait load();\n" });
    expect(read(root, BASELINE)).toContain('"severity": "low"');
    expect([lint(root, name, 'a.js'), lint(root, name, 'a.js', `\n${text}`)]).toEqual([[], []]);
    expect(lint(root, name, 'a.js', text, { 'fallacies/project': name === 'check' })).toEqual([]);
  });

  it('cannot be compared with a misspelt one', async () => {
    const root = await accepted({ 'a.js': loading(REMOTE) });
    write(root, BASELINE, read(root, BASELINE).replace('"high"', '"hihg"'));
    expect(await fallacies(root, 'check')).toMatchObject({ code: 2, stderr: expect.stringContaining('as "severity"') as unknown });
  });
});

describe('an entry that matched nothing in the merge base', () => {
  it.each([
    ['was fixed', (root: string) => write(root, 'a.js', loading())],
    ['was deleted with its file', (root: string) => git(root, 'rm', '-q', 'a.js')],
  ])('does not accept the return of a fault that %s', async (_, remove) => {
    const root = await accepted({ 'a.js': loading(REMOTE), 'b.js': fetching('kept') });
    remove(root);
    commitAll(root);
    write(root, 'a.js', loading(REMOTE));
    expect(await reported(root)).toEqual([]);
    expect(await reported(root, ...SINCE)).toEqual(['a.js:2']);
    const { stdout, stderr } = await fallacies(root, 'check', ...SINCE);
    expect(stderr).toContain("a.js:2: the baseline's entry for this require-timeout finding matched nothing in the merge base");
    expect(stdout).not.toContain('fallacies baseline');
  });

  it('is not one that the branch adds, or that follows its finding further than the diff does', async () => {
    const between = "  console.log('asked');\n";
    const root = await accepted({ 'a.js': loading(REMOTE).replace('}\n', `${between}${between}}\n`) });
    write(root, 'a.js', loading('https://other.example').replace('{\n', `{\n${between}${between}`));
    write(root, 'b.js', fetching('added'));
    await fallacies(root, 'baseline', 'b.js');
    expect(await reported(root, '--no-baseline', ...SINCE)).toEqual(['a.js:4', 'b.js:2']);
    expect(await reported(root, ...SINCE)).toEqual([]);
  });

  it('is not one of a baseline that the branch repairs', async () => {
    const root = commitAll(scratch({ 'a.js': loading(), [BASELINE]: '<<<<<<< HEAD' }));
    git(root, 'rm', '-q', BASELINE);
    write(root, 'a.js', loading(REMOTE));
    await fallacies(root, 'baseline');
    expect(await reported(root, ...SINCE)).toEqual([]);
  });
});

describe('one old finding', () => {
  it('does not excuse one call through the baseline and another through the diff', async () => {
    const body = (...lines: string[]) => `export async function load() {\n${lines.map((line) => `  ${line};\n`).join('')}}\n`;
    const root = await accepted({ 'a.js': body("console.log('asked')", `await fetch('${REMOTE}')`) });
    write(root, 'a.js', body("await fetch('https://added.example')", "console.log('asked')", "await fetch('https://other.example')"));
    expect(await reported(root, ...SINCE)).toEqual(['a.js:2']);
    expect((await fallacies(root, 'check', ...SINCE)).stdout).toContain('fallacies baseline');
    await fallacies(root, 'baseline');
    expect(await reported(root, ...SINCE)).toEqual([]);
  });

  const asking = (name: string, route: string) =>
    `export async function ${name}(id) {\n  const url = \`\${API}/${route}/\${id}\`;\n  return await fetch(url);\n}\n`;
  const file = (first: string, last: string) =>
    `import { API } from './config.js';\n${first}${[1, 2, 3, 4].map((n) => `export const limit${n} = ${n};\n`).join('')}${last}`;
  const OLD = { 'config.js': 'export const API = process.env.API_URL;\n', 'a.js': file(asking('user', 'users'), '') };

  it('does not excuse the same words for another path, elsewhere in its file', async () => {
    const root = commitAll(scratch(OLD));
    write(root, 'a.js', file('', asking('order', 'orders')));
    expect(await reported(root, ...SINCE)).toEqual(['a.js:8']);
  });

  it('excuses its own code in another file, where the end of the path is imported', async () => {
    const constants = "export const BASE = 'https://rows.example';\nexport const TABLE = 'people';\n";
    const rows = 'export async function rows() {\n  return await fetch(`${BASE}/v0/${TABLE}`);\n}\n';
    const root = commitAll(scratch({ 'a.js': constants + rows }));
    write(root, 'a.js', constants);
    write(root, 'b.js', `import { BASE, TABLE } from './a.js';\n${rows}`);
    expect(await reported(root, ...SINCE)).toEqual([]);
  });
});

describe('a retried payment', () => {
  const paying = (address: string) => `import axios from 'axios';
import pRetry from 'p-retry';
import { settings } from './settings.js';
export async function pay(order) {
  await pRetry(() => axios.post(\`${address}\`, { amount: order.amount }, { timeout: 900 }), { retries: 2, randomize: true });
}\n`;

  it.each([
    ['${settings.PAY_URL}/v1/charges', []],
    ['${process.env.PAY_URL}/v2/charges', []],
    ['${settings.PAY_URL}/v1/refunds', ['a.js:5']],
  ])('keeps its write only if %s respells the address', async (address, expected) => {
    const settings = 'export const settings = { PAY_URL: process.env.PAY_URL };\n';
    const root = await accepted({ 'a.js': paying('${process.env.PAY_URL}/v1/charges'), 'settings.js': settings });
    expect(read(root, BASELINE)).toContain('"money": true');
    expect(violations('baseline', JSON.parse(read(root, BASELINE)))).toEqual([]);
    write(root, 'a.js', paying(address));
    expect(violations('findings', await checkJson(root, '--no-baseline'))).toEqual([]);
    for (const gate of [[], ['--no-baseline', ...SINCE]]) expect(await reported(root, ...gate)).toEqual(expected);
    expect(lint(root, 'check', 'a.js')).toHaveLength(expected.length);
    await fallacies(root, 'baseline', '--prune');
    expect(await reported(root)).toEqual(expected);
  });

  it.each([
    ['PAY_URL', []],
    ['REFUND_URL', ['a.js:6']],
  ])('keeps its write only if %s is the constant that moved to another file', async (name, expected) => {
    const root = await accepted({ 'a.js': `const PAY_URL = 'https://bank.example/charges';\n${paying('${PAY_URL}')}` });
    expect(read(root, BASELINE)).toContain('"money": true');
    write(
      root,
      'urls.js',
      "export const PAY_URL = 'https://bank.example/charges';\nexport const REFUND_URL = 'https://bank.example/refunds';\n",
    );
    write(root, 'a.js', `import { ${name} } from './urls.js';\n${paying(`\${${name}}`)}`);
    for (const gate of [[], ['--no-baseline', ...SINCE]]) expect(await reported(root, ...gate)).toEqual(expected);
  });
});
