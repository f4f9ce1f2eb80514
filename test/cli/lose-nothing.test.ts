import { chmodSync, linkSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { editAnswers, type EntryEdit } from '../../src/answers/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { provenanceOf } from '../../src/engine/provenance.ts';
import { redactedLines } from '../../src/report/index.ts';
import { answerProject } from '../support/answer-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const FILES = { 'team.json': '{"preset":"all"}', 'old.txt': '{"version":1,"findings":[]}', 'yarn.lock': '# yarn', Dockerfile: 'FROM node' };

it.each([...Object.keys(FILES), 'design-review.yml', 'src/a.js', 'package.json'])('a report never replaces %s', async (name) => {
  const root = answerProject(FILES);
  const file = path.join(root, name);
  const before = readFileSync(file, 'utf8');
  symlinkSync(file, path.join(root, 'soft.md'));
  for (const target of [name, 'soft.md', 'hard.md']) {
    if (target === 'hard.md') linkSync(file, path.join(root, target));
    for (const command of ['check --output', 'check --summary-file', 'review --output', 'merge a.json --output']) {
      const { code, stderr } = await fallacies(root, ...command.split(' '), target);
      expect([code, stderr]).toEqual([2, expect.stringContaining('would overwrite')]);
    }
  }
  expect(readFileSync(file, 'utf8')).toBe(before);
});

it.each([
  ...['terminal', 'json', 'sarif', 'gitlab', 'github', 'compact'].map((format) => `check --format ${format}`),
  ...['md', 'html', 'json'].map((format) => `review --format ${format}`),
])('%s replaces its earlier report, even a hard-linked one', async (command) => {
  const root = answerProject();
  const argv = [...command.split(' '), '--fail-on', 'never', '--output', 'out'];
  await fallacies(root, ...argv);
  linkSync(path.join(root, 'out'), path.join(root, 'copy'));
  expect((await fallacies(root, ...argv)).code).toBe(0);
});

it('makes existing cache folders private', async () => {
  const cache = scratch({ 'fallacies-facts/.gitignore': '*', 'fallacies-results/.gitignore': '*' });
  const folders = readdirSync(cache)
    .filter((name) => name.startsWith('fallacies-'))
    .map((name) => path.join(cache, name));
  for (const folder of folders) chmodSync(folder, 0o755);
  await fallacies(answerProject(), 'check', '--cache-location', cache);
  expect(folders.map((folder) => statSync(folder).mode & 0o777)).toEqual([0o700, 0o700]);
});

it.each([
  "const password =\n'hunter2';",
  "use('postgres://app:hunter2@db/a');",
  "use(env.API_KEY ?? 'hunter2');",
  "use('/a?token=hunter2');",
  "use(new Sequelize('shop', env.USER, 'hunter2', { host }));",
  "use(Buffer.from('app:hunter2').toString('base64'));",
  'use(btoa(`${user}:hunter2`));',
  "use('redis-server --requirepass hunter2 --port 6379');",
  "use(['--requirepass', 'hunter2']);",
])('masks the secret of %s in a code frame', async (line) => {
  const root = scratch({ 'package.json': '{}', 'src/index.js': `${line} await fetch('https://a.test'); set('paid');\n` });
  const { stdout } = await fallacies(root, 'check');
  expect(stdout).toContain(line.split('\n').at(-1)?.replace('hunter2', '*******'));
  expect(stdout).toContain("set('paid')");
});

it.each([
  'a: |\n  hunter2:',
  'a: !x >- # b\n\n  name: hunter2',
  'stringData:\n  host: hunter2',
  'a: "b\n  hunter2: c"',
  'a = <<E\nhunter2: b\nE',
])('hides the content of %j in an excerpt', (text) => {
  const shown = redactedLines('a.yml', `${text}\nreplicas: 2`)?.join('\n');
  expect(shown).not.toContain('hunter2');
  expect(shown).toContain('replicas: 2');
});

it('shows status words in an excerpt, but no other word', () => {
  expect(redactedLines('a.js', "set('paid', 'swordfish')\npassword = 'open'")).toEqual(["set('paid', '…')", "password = '…'"]);
});

it('refuses YAML with too many tokens', async () => {
  const { code, stderr } = await fallacies(answerProject({ 'design-review.yml': '- a\n'.repeat(1e6) }), 'answer', '--list');
  expect([code, stderr]).toEqual([2, expect.stringContaining('more than 500000 YAML tokens')]);
});

it('refuses a deeply nested value on standard input', async () => {
  const stdin = `{"id":"4.6","why":${'['.repeat(1e5)}${']'.repeat(1e5)}}`;
  expect((await runCli(['answer', '--stdin'], { cwd: answerProject(), analyse, stdin })).stderr).toContain('why is nested too deeply');
});

it.each(['', 'version: 1\r\nrisks: []\r\n# End\r\n', '{ version: 1 }'])('adds a batch to %j as it adds single entries', (text) => {
  const edits = ['a', 'b', 'c', 'd'].map((id): EntryEdit => ({
    action: 'set',
    section: 'risks',
    id,
    values: { title: id, item: '4.6', severity: 'high', reason: 'Why.', places: [{ path: 'a.js', line: 1 }] },
  }));
  expect(editAnswers('a.yml', text, edits)).toBe(edits.reduce((before, edit) => editAnswers('a.yml', before, [edit]), text));
});

it('ranks the findings of one function in a linear number of steps', async () => {
  const steps = async (size: number): Promise<number> => {
    const root = scratch({ 'package.json': '{}', 'src/index.js': "await fetch('https://a.test/');\n".repeat(size) });
    return provenanceOf(await analyse({ root, contexts: ['server'] }))?.world.steps.byKind.get('stakes') ?? NaN;
  };
  expect((await steps(400)) / (await steps(100))).toBeLessThan(5);
});
