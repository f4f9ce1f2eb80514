import path from 'node:path';
import { Linter } from 'eslint';
import { expect, it } from 'vitest';
import plugin from '../../../../src/eslint/index.ts';
import { scratch } from '../../../support/scratch.ts';
import { judgeText } from '../../../support/suggestions.ts';

it.each(['require-jitter', 'require-backoff'])("%s states in its fix what ends got's retries", (rule) => {
  const code = `import got from 'got';
    export const load = (url) => got(url, { retry: { limit: 5, calculateDelay: ({ computedValue }) => (computedValue ? 100 : 0) } });`;
  const [finding] = judgeText(rule, code, { got: '14.6.6' });
  expect(finding?.fix).toContain('`retry.calculateDelay` must return 0 when `computedValue` is 0');
  expect(finding?.notes).toBeUndefined();
});

it('ESLint prints the conditions of a fix', () => {
  const code = "import knex from 'knex'; export const db = knex({ client: 'pg', connection: { host: 'db' } }); await db('a').first();";
  const root = scratch({ '.git/': '', 'package.json': JSON.stringify({ dependencies: { knex: '3.3.0' } }), 'main.js': code });
  const config = { plugins: { fallacies: plugin }, rules: { 'fallacies/require-timeout': 'error' } };
  const [report] = new Linter({ cwd: root }).verify(code, config, path.join(root, 'main.js'));
  expect(report?.message).toMatch(/statement_timeout: 5000.*Behind PgBouncer/);
});
