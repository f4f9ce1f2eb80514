import { cpSync, readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import parser from '@typescript-eslint/parser';
import { Linter } from 'eslint';
import { expect, it } from 'vitest';
import { messageFor } from '../../src/eslint/brief.ts';
import plugin from '../../src/eslint/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const KNEX = "import knex from 'knex'; export const db = knex({ client: 'pg', connection: { host: 'db' } }); await db('a').first();";
const service = (files: Record<string, string>) =>
  scratch({ '.git/': '', 'package.json': JSON.stringify({ dependencies: { knex: '3.3.0', axios: '1.7.0' } }), ...files });
const wordCount = (text: string) => text.split(/\s+/).length;
const commandIn = (message: string) => /`npx --no-install fallacies (.*?)`/.exec(message)[1].split(' ');

function lint(root: string, name: string, config: object = plugin.configs.recommended, ...more: object[]) {
  const file = path.join(root, name);
  const typescript = { files: ['**/*.{js,ts}'], languageOptions: { parser } };
  return new Linter({ cwd: root }).verify(readFileSync(file, 'utf8'), [typescript, config, ...more], file);
}

it('leaves a long fix out whole, and gives the command that prints it', async () => {
  const root = service({ 'main.js': KNEX });
  const [report] = lint(root, 'main.js');
  const [finding] = (await checkJson(root)).findings;
  expect(report.message).toBe(`${finding.what} ${finding.why} See \`npx --no-install fallacies explain --finding main.js:1\`.`);
  expect(report.suggestions[0].desc).toMatch(/^Write .* Caution: see `fallacies explain --finding main\.js:1`\.$/);
  expect(finding.unsafeSuggestion.title).toContain('Behind PgBouncer');
  const { stdout } = await fallacies(root, ...commandIn(report.message));
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(finding.fix);
  expect(stdout).toContain('The edit needs --unsafe');
});

it('gives a command that also finds what only the strict config reports', async () => {
  const root = service({ 'main.js': "import axios from 'axios';\nexport const load = (url) => axios.get(url, { timeout: 3000 });" });
  expect(lint(root, 'main.js', plugin.configs.strict)).toMatchObject([{ messageId: 'partial', line: 2 }]);
  expect((await fallacies(root, 'explain', '--finding', 'main.js:2')).stdout).toContain('only covers');
});

it("points to the rule's page from a file that the command line does not read", () => {
  const processor = { preprocess: (text: string) => [{ text, filename: '0.js' }], postprocess: (lists: unknown[][]) => lists.flat() };
  const settings = { fallacies: { contexts: { server: ['**'] } } };
  const [report] = lint(
    service({ 'main.md': KNEX }),
    'main.md',
    { ...plugin.configs.recommended, settings },
    { files: ['*.md'], processor },
  );
  expect(commandIn(report.message)).toEqual(['explain', 'require-timeout', '--full']);
});

it('counts the words that the gate adds', () => {
  const brief = { head: 'It hangs.', endings: ['Fix '.repeat(65).trim(), 'See more.'] };
  expect(messageFor(brief)).toContain('Fix');
  expect(messageFor(brief, 'Line 2: {{message}} Name its rule.')).toBe('It hangs. See more.');
  const call = "/* eslint-disable */\nexport const load = () => fetch('https://stock.example/a');";
  const [framed] = lint(service({ 'main.js': call }), 'main.js', plugin.configs.check);
  expect(wordCount(framed.message)).toBeLessThanOrEqual(70);
});

it('fits the findings and hotspots of the demo', { timeout: 120_000 }, () => {
  const root = scratch({ '.git/': '' });
  cpSync(path.join(import.meta.dirname, '../../fixtures/demo'), root, { recursive: true });
  const sources = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const messages = sources.flatMap((name) => lint(root, name, plugin.configs.editor));
  expect(messages.map(({ ruleId }) => ruleId)).toContain('fallacies/hotspots');
  expect(messages.filter(({ message }) => wordCount(message) > 70)).toEqual([]);
  expect(messages.flatMap(({ suggestions = [] }) => suggestions).filter(({ desc }) => wordCount(desc) > 15)).toEqual([]);
});
