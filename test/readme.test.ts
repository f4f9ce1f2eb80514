import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import { expect, it } from 'vitest';
import { analyse } from '../src/engine/analyse.ts';
import { DEMO, DEMO_DATE } from './report/reviews.ts';
import { fallacies } from './support/real-cli.ts';
import { runCli } from './support/run-cli.ts';
import { scratch } from './support/scratch.ts';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
const blocks = marked.lexer(readme).flatMap((token) => (token.type === 'code' ? [String(token.text)] : []));
const finding = blocks.find((block) => block.startsWith('stock.js:')) ?? 'no finding';
const hazards = blocks.find((block) => block.startsWith('// A remote call')) ?? '';
const [command = ''] = /^npx .*/m.exec(readme) ?? [];

it('shows the finding that its command prints', async () => {
  const [, code = ''] = /> 1 │ (.+)/.exec(finding) ?? [];
  const { stdout } = await runCli(['.'], { cwd: scratch({ 'stock.js': code }), analyse, env: { COLUMNS: '100' } });
  expect(stdout.slice(0, finding.length)).toBe(finding);
});

it.each([
  [2, 'require-timeout'],
  [4, 'require-idempotency-key'],
  [6, 'no-wall-clock-ordering'],
  [8, 'require-fencing'],
])('its first command reports line %i of its code under %s, in the block and alone', async (line, rule) => {
  const args = command.split('#', 1).join('').replace('npx --no-install fallacies', '').trim().split(' ');
  const alone = hazards.split('\n').map((text, index) => (index + 1 === line ? text : ''));
  for (const code of [hazards, alone.join('\n')]) {
    const { stdout } = await fallacies(scratch({ 'first.js': code }), ...args, '--format', 'compact');
    expect(stdout).toMatch(new RegExp(`^first\\.js:${line}:\\d+: (?:error|warning): .*\\[${rule}, `, 'm'));
  }
});

it('its command for a clone shows the lock bug, the clock bug and an action of the demo', async () => {
  const { stdout, stderr } = await fallacies(DEMO, 'review', '--format', 'summary', '--date', DEMO_DATE);
  expect(stdout).toContain('payments/src/credit.ts:8');
  expect(stdout).toContain('decides what is newer by changed_at');
  expect(stdout).toMatch(/Risks: R\d.*\s+Owner: checkout team\s+Due: 2036-11-02\n/);
  expect(stderr).toBe('');
});
