import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import { expect, it } from 'vitest';
import { DEMO, DEMO_DATE } from './report/reviews.ts';
import { fallacies } from './support/real-cli.ts';
import { scratch } from './support/scratch.ts';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
const blocks = marked.lexer(readme).flatMap((token) => (token.type === 'code' ? [String(token.text)] : []));
const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ');

it('the README opens with code and its real finding', async () => {
  const [code = '', finding = ''] = blocks;
  const { stdout } = await fallacies(scratch({ 'package.json': '{}', 'credit.js': code }), 'check');
  expect(finding).toContain('require-fencing');
  expect(unwrapped(stdout)).toContain(unwrapped(finding));
});

it('its first command shows the lock bug, the clock bug and an action of the demo', async () => {
  const { stdout, stderr } = await fallacies(DEMO, 'review', '--format', 'summary', '--date', DEMO_DATE);
  expect(stdout).toContain('payments/src/credit.ts:8');
  expect(stdout).toContain('decides what is newer by changed_at');
  expect(stdout).toContain('charge-without-order: checkout team, 2036-11-02\n');
  expect(stderr).toBe('');
});
