import path from 'node:path';
import { expect, it } from 'vitest';
import { analyse, nodeAt } from '../../src/api/index.ts';
import { readRepositories } from '../support/repositories.ts';
import { sample } from '../support/sample.ts';
import { scratch } from '../support/scratch.ts';
import { inMemory, onDisk } from './projects.ts';

// TypeScript and JavaScript, in one package and in several.
const repositories = sample(readRepositories(path.resolve(import.meta.dirname, '../../fixtures/repositories')), ({ files }) =>
  [...files.keys()].flatMap((name) => /\.[jt]s$|\/package\.json$/.exec(name) ?? []),
);

it.each(repositories)('a project of $name has the findings of its files', async (repository) => {
  const files = Object.fromEntries(repository.files);
  const { findings } = await analyse({ root: scratch(files), preset: 'all' });
  expect(findings).not.toEqual([]);
  for (const project of [onDisk(files), inMemory(files)]) {
    const analysis = await analyse({ project, preset: 'all' });
    expect([analysis.findings, analysis.warnings]).toEqual([findings, []]);
    expect(findings.filter(({ location }) => nodeAt(project, location) === undefined)).toEqual([]);
  }
});
