import { truncateSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { createFileHost, LIMITS, parseData } from '../../src/discover/index.ts';
import { answerProject } from '../support/answer-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const SERVICE = {
  '.git/': '',
  'package.json': '{ "dependencies": { "axios": "^1.0.0" } }',
  'main.ts': "import axios from 'axios';\nawait axios.get('https://billing.acme.dev');",
};
const nested = (depth: number): string => `${'['.repeat(depth)}1${']'.repeat(depth)}`;
const aliases = (count: number): string => `a: &a 1\nb: [${'*a, '.repeat(count)}]`;
const doubling = Array.from({ length: 40 }, (_, level) => `a${level + 1}: &a${level + 1} [*a${level}, *a${level}]`);

it.each([
  ['big.ts', LIMITS.fileSize, /big\.ts.*larger than 10 MiB/],
  ['package-lock.json', LIMITS.lockOrJsonSize, /package-lock\.json.*larger than 256 MiB/],
  ['yarn.lock', LIMITS.lockOrJsonSize, /yarn\.lock.*too large/],
])('names an oversized %s and judges the rest', async (name, limit, message) => {
  const root = scratch({ ...SERVICE, [name]: ' '.repeat(LIMITS.startSize) });
  truncateSync(path.join(root, name), limit + 1);
  const { stdout, stderr } = await fallacies(root, 'check');
  expect(stderr).toMatch(message);
  expect(stdout).toContain('require-timeout');
});

it.each(['fly.toml', 'wrangler.toml'])('names a %s above 1 MiB as a blind spot', async (name) => {
  const { code, stdout } = await fallacies(scratch({ ...SERVICE, [name]: `a = [${'1,'.repeat(LIMITS.tomlSize / 2)}]` }), 'review');
  expect(code).toBe(0);
  expect(stdout.split('\n').find((line) => line.includes('larger than 1 MiB'))).toContain(name);
});

it.each([nested(1001), `f(${'async (q, , '.repeat(40)}`])('names code that is nested too deeply (%#)', async (text) => {
  const root = scratch({ ...SERVICE, 'deep.ts': text, 'fine.ts': nested(300) });
  const { code, stderr } = await fallacies(root, 'check', '--strict-input');
  expect(code).toBe(2);
  expect(stderr).toMatch(/deep\.ts.*nested too deeply/);
  expect(stderr).not.toContain('fine.ts');
});

it.each([
  ['larger than 5 MiB', `a: ${'x'.repeat(LIMITS.yamlSize)}`],
  ['more than 200 levels', `a: ${nested(100_000)}`],
  ['more than 200 levels', 'a: &a [*a]'],
  ['more than 5000 aliases', aliases(5001)],
  ['more than 500000 nodes', ['a0: &a0 1', ...doubling].join('\n')],
])('names YAML past a limit: %s', async (reason, text) => {
  for (const name of ['fallacies.config.yaml', 'design-review.yml', 'compose.yaml']) {
    const { code, stdout, stderr } = await fallacies(scratch({ ...SERVICE, [name]: text }), 'review');
    expect(code).toBe(name === 'compose.yaml' ? 0 : 2);
    const expected = name.startsWith('fallacies.config') ? reason.replace('5 MiB', '256 KiB') : reason;
    expect((stdout + stderr).split('\n').find((line) => line.includes(expected))).toContain(name);
  }
});

it('reads what is within the limits', () => {
  for (const name of ['a.json', 'a.yaml']) {
    expect(parseData(name, nested(200))).toHaveProperty('value');
    expect(parseData(name, nested(201))).toHaveProperty('error');
  }
  expect(parseData('a.yaml', aliases(5000))).toHaveProperty('value.b.length', 5000);
  const files = { 'calls.ts': `await axios.get('${'x'.repeat(200)}');\n`.repeat(20_000), 'pnpm-lock.yaml': '#\n'.repeat(6e6) };
  const host = createFileHost(scratch(files));
  for (const [name, text] of Object.entries(files)) expect(host.readText(name)?.length).toBe(text.length);
});

it('refuses YAML with too many tokens', async () => {
  const { code, stderr } = await fallacies(answerProject({ 'design-review.yml': '- a\n'.repeat(1e6) }), 'answer', '--list');
  expect([code, stderr]).toEqual([2, expect.stringContaining('more than 500000 YAML tokens')]);
});
