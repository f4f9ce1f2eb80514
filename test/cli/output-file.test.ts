import { linkSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { answerProject } from '../support/answer-project.ts';
import { fallacies } from '../support/real-cli.ts';

const FILES = { 'team.json': '{"preset":"all"}', 'old.txt': '{"version":1,"findings":[]}', 'yarn.lock': '# yarn', Dockerfile: 'FROM node' };

it.each([...Object.keys(FILES), 'design-review.yml', 'src/a.js', 'package.json'])('a report never replaces %s', async (name) => {
  const root = answerProject(FILES);
  const file = path.join(root, name);
  const before = readFileSync(file, 'utf8');
  symlinkSync(file, path.join(root, 'soft.md'));
  for (const target of [name, 'soft.md']) {
    for (const command of ['check --output', 'check --summary-file', 'review --output', 'merge a.json --output']) {
      const { code, stderr } = await fallacies(root, ...command.split(' '), target);
      expect([code, stderr]).toEqual([2, expect.stringContaining('would overwrite')]);
    }
  }
  linkSync(file, path.join(root, 'hard.md'));
  await fallacies(root, 'rules', '--output', 'hard.md');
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
