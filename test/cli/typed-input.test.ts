import { readdirSync, readFileSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import type { Review } from '../../src/index.ts';
import { answerProject, answersText, SIGNED } from '../support/answer-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';

const configured = (settings: object): string => answerProject({ 'fallacies.config.json': JSON.stringify(settings) });

it.each(['1 Dec 2096', '1st december 2096', 'Dec. 1, 2096', '01-DEC-2096', '2096/12/1'])('reads the date %s everywhere', async (date) => {
  const root = answerProject({
    'design-review.yml': `${SIGNED}on: 2026-01-01\nanswers:\n  4.6:\n    answer: yes\n    why: Checked.\n    expires: ${date}\n`,
    'src/index.js': `// fallacies-ignore-next-line require-timeout -- waits until done by @ops until ${date}\nawait fetch('https://a.test');\n`,
  });
  const review = JSON.parse((await fallacies(root, 'review', '--json', '--date', date)).stdout) as Review;
  expect(review).toMatchObject({ date: '2096-12-01', answers: [{ expires: '2096-12-01' }] });
  expect(review.findings.flatMap(({ suppression }) => suppression ?? [])).toMatchObject([
    { reason: 'waits until done', until: '2096-12-01' },
  ]);
  const other = answerProject();
  await answerBatch(other, { id: '4.6', answer: 'yes', why: 'Checked.', expires: date });
  expect(answersText(other)).toContain('2096-12-01');
});

it.each(['01/12/2026', '1.12.2026', '1 Dec 26', '31 Nov 2026', '1 Ju 2026', '1 Decade 2026'])('refuses the date %s', async (date) => {
  const { code, stderr } = await fallacies(answerProject(), 'review', '--date', date);
  expect([code, stderr]).toEqual([2, expect.stringContaining('YYYY-MM-DD')]);
});

it('reads settings that have one meaning', async () => {
  const check = async (settings: object, ...flags: string[]): Promise<string> =>
    (await fallacies(configured(settings), 'check', '--json', ...flags)).stdout;
  const expected = await check({ preset: 'strict', suggestedTimeout: 8000, rules: { 'require-timeout': ['critical', { max: 9000 }] } });
  const typed = { suggestedTimeout: '8000', strictInput: 'False', rules: { 'fallacies/require-timeout': ['Critical', { max: ' 9000' }] } };
  expect(expected).toMatch(/timeout\(8_?000\)/);
  expect(await check({ ...typed, preset: ' Strict ' })).toBe(expected);
  expect(await check(typed, '--preset', ' Strict ')).toBe(expected);
});

it.each(['8.000', '8,000', '', '0x10', '0'])('refuses the duration %j', async (suggestedTimeout) => {
  const { code, stderr } = await fallacies(configured({ suggestedTimeout }), 'check');
  expect([code, stderr]).toEqual([2, expect.stringContaining('fallacies.config.json:1: suggestedTimeout must be')]);
});

const LARGE = JSON.stringify({ ignore: Array.from({ length: 100_000 }, (_, index) => `generated/folder${index}/file.js`) });

it.each([
  ['fallacies.config.json', {}],
  ['src/fallacies.config.yml', {}],
  ['team.json', { 'fallacies.config.json': '{"extends":"./team.json"}' }],
  ['package.json', { 'package.json': `{"fallacies":${LARGE}}` }],
])('refuses oversized settings in %s', async (name, files) => {
  const { code, stderr } = await fallacies(answerProject({ [name]: LARGE, ...files }), 'check');
  expect([code, stderr]).toEqual([2, expect.stringMatching(`${name}:1: .*larger than 256 KiB`)]);
});

it('reads small settings in a large package.json', async () => {
  const root = answerProject({ 'package.json': `{"other":${LARGE},"fallacies":{"rules":{"require-timeout":"off"}}}` });
  expect((await fallacies(root, 'check')).code).toBe(0);
});

it.each(['check', 'baseline'])('%s refuses an oversized baseline', async (command) => {
  const root = answerProject({ 'fallacies-baseline.json': '' });
  truncateSync(path.join(root, 'fallacies-baseline.json'), 32 * 2 ** 20 + 1);
  const { code, stderr } = await fallacies(root, command);
  expect([code, stderr]).toEqual([2, expect.stringContaining('fallacies-baseline.json:1: it is larger than 32 MiB')]);
});

it('keeps the baseline if new findings would make it too large to read', async () => {
  // The entry of a rule that did not run is kept, so one long name fills the file.
  const entry = { path: 'src/a.js', rule: 'x'.repeat(32 * 2 ** 20 - 300), fingerprint: '0'.repeat(32), key: '0'.repeat(32) };
  const text = JSON.stringify({ version: 1, findings: [entry] });
  const root = answerProject({ 'fallacies-baseline.json': text });
  const files = readdirSync(root);
  const { code, stderr } = await fallacies(root, 'baseline');
  expect([code, stderr]).toEqual([2, expect.stringContaining('fallacies-baseline.json cannot be written: it is larger than 32 MiB')]);
  expect(readFileSync(path.join(root, 'fallacies-baseline.json')).equals(Buffer.from(text))).toBe(true);
  expect(readdirSync(root)).toEqual(files);
});

it('refuses a deeply nested value on standard input', async () => {
  const stdin = `{"id":"4.6","why":${'['.repeat(1e5)}${']'.repeat(1e5)}}`;
  expect((await runCli(['answer', '--stdin'], { cwd: answerProject(), analyse, stdin })).stderr).toContain('why is nested too deeply');
});
