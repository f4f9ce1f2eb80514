import { rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { compareHosts, type Hosts } from '../../bench/agreement/compare-hosts.ts';
import { readCases } from '../support/cases.ts';
import { layOutCase } from '../support/lay-out.ts';
import { sample } from '../support/sample.ts';

const root = path.resolve(import.meta.dirname, '../..');
const { analyse, default: plugin } = (await import(path.join(root, 'dist/index.js'))) as {
  analyse: Hosts['analyse'];
  default: Hosts['plugin'];
};

/** Rule, message and span agree to the column; what one host cannot know it must say so, with one of the four reasons. */
async function unexplained(directory: string, project = false): Promise<readonly string[]> {
  const { differences, refused } = await compareHosts(directory, { analyse, plugin }, { project });
  const differing = differences.filter(({ reason }) => reason === undefined);
  return [
    ...refused.map((file) => `refused: ${file}`),
    ...differing.map(({ only, path: file, span, rule, message }) => `${only} only: ${file}:${span} ${rule}: ${message}`),
  ];
}

/** Only the whole program follows an interface or the callers of a retrying wrapper, or tells a stamp by its value, even within one file. */
const NEED_WHOLE_PROGRAM = [
  'no-wall-clock-ordering/stamp-filled-by-the-function.ts',
  'no-floating-publish/worker-starters.ts',
  'require-idempotency-key/method-as-string.js',
];

describe('the command line and ESLint agree', () => {
  it('on the bundled service', async () => {
    expect(await unexplained(path.join(root, 'fixtures/order-service'))).toEqual([]);
  });

  it('without exception on the bundled service, given the whole program', async () => {
    expect(await unexplained(path.join(root, 'fixtures/order-service'), true)).toEqual([]);
  });

  it('on a column that is set to the current time only if ESLint has the whole program, where it could be a due time', async () => {
    const name = 'no-wall-clock-ordering/stamp-filled-by-the-function.ts';
    const directory = layOutCase(readCases(path.join(root, 'fixtures/rules')).find((one) => one.name === name));
    const { differences } = await compareHosts(directory, { analyse, plugin }, { project: false });
    expect(new Set(differences.map(({ only }) => only))).toEqual(new Set(['cli']));
    expect(await unexplained(directory, true)).toEqual([]);
    rmSync(directory, { recursive: true });
  });

  // Each verdict of each rule, within one file and across files.
  const fixtures = sample(readCases(path.join(root, 'fixtures/rules')), ({ name, marks }) =>
    marks.map(({ rule, verdict }) => `${rule} ${verdict} ${path.extname(name) === '' ? 'folder' : 'file'}`),
  );

  it.each(fixtures)('on $name', async (fixture) => {
    const directory = layOutCase(fixture);
    const found = await unexplained(directory, NEED_WHOLE_PROGRAM.includes(fixture.name));
    rmSync(directory, { recursive: true });
    expect(found).toEqual([]);
  });
});
