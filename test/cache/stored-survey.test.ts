import { expect, it } from 'vitest';
import { ResultCache } from '../../src/cache/index.ts';
import { createFileHost } from '../../src/discover/index.ts';
import { findFiles } from '../../src/engine/find-files.ts';
import { openRepository } from '../../src/engine/repository.ts';
import { StoredSurvey, type SurveyRecord } from '../../src/engine/stored-survey.ts';
import { surveyFiles } from '../../src/engine/survey.ts';
import { createBinder } from '../../src/link/index.ts';
import { fetching } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';
import { checkBoth, write } from './cached-check.ts';

const SERVER = "import express from 'express';\nexpress().listen(80);\n";
const FILES = {
  '.git/': '',
  'package.json': '{ "private": true, "dependencies": { "express": "4", "react": "18" } }',
  'src/server.ts': SERVER,
  'src/page.tsx': "'use client';\nimport { load } from './load';\nload();",
  'src/load.ts': fetching('due'),
};

/** Surveys through the cache, and returns the files that had to be classified. */
function classifiedIn(root: string, directory: string): readonly string[] {
  const cache = new ResultCache(directory, createFileHost(root, { watch: true }), {});
  const repository = openRepository(cache.host);
  const binder = createBinder(cache.host);
  const paths: string[] = [];
  const classify: typeof repository.classify = (path, ...rest) => {
    paths.push(path);
    return repository.classify(path, ...rest);
  };
  const found = findFiles(repository, { root, contexts: ['server'] });
  surveyFiles(
    { ...repository, classify },
    found,
    new Set(),
    binder,
    undefined,
    new StoredSurvey(cache.layoutEntry<SurveyRecord>([]), binder),
  );
  cache.flush();
  return paths;
}

it('classifies only the edited file, and all files after a manifest changes', () => {
  const [root, cache] = [scratch(FILES), scratch()];
  expect(classifiedIn(root, cache)).toHaveLength(3);
  write(root, 'src/load.ts', fetching('paid'));
  expect(classifiedIn(root, cache)).toEqual(['src/load.ts']);
  write(root, 'package.json', '{}');
  expect(classifiedIn(root, cache)).toHaveLength(3);
});

it.each([
  ['src/server.ts', `import { load } from './load';\nload();\n${SERVER}`],
  ['src/page.tsx', `import { load } from './load';\nload();\n${SERVER}`],
  ['src/worker.ts', `import { load } from './load';\nload();\n${SERVER}`],
  ['fallacies.config.json', '{ "contexts": { "server": ["src/load.ts"] } }'],
])('moves an unchanged file to the server when %s changes', async (file, text) => {
  const [root, cache] = [scratch(FILES), scratch()];
  expect((await checkBoth(root, cache)).output.code).toBe(0);
  write(root, 'src/server.ts', `${SERVER}// edited`);
  expect((await checkBoth(root, cache)).output.code).toBe(0);
  write(root, file, text);
  expect((await checkBoth(root, cache)).output.code).toBe(1);
});

it('does not reuse the contexts of a full run for a requested example', async () => {
  const example = {
    'examples/chat/package.json': '{ "scripts": { "start": "node main.js" }, "dependencies": { "express": "4" } }',
    'examples/chat/main.js': SERVER + fetching('rooms'),
  };
  const [root, cache] = [scratch({ ...FILES, ...example }), scratch()];
  expect((await checkBoth(root, cache)).output.code).toBe(0);
  expect((await checkBoth(root, cache, 'examples/chat')).output.code).toBe(1);
});
