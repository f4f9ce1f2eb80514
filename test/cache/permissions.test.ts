import { chmodSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { answerProject } from '../support/answer-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

it('makes existing cache folders private', async () => {
  const cache = scratch({ 'fallacies-facts/.gitignore': '*', 'fallacies-results/.gitignore': '*' });
  const folders = readdirSync(cache)
    .filter((name) => name.startsWith('fallacies-'))
    .map((name) => path.join(cache, name));
  for (const folder of folders) chmodSync(folder, 0o755);
  await fallacies(answerProject(), 'check', '--cache-location', cache);
  expect(folders.map((folder) => statSync(folder).mode & 0o777)).toEqual([0o700, 0o700]);
});
