import { describe, expect, it } from 'vitest';
import type { LabResult } from '../../lab/harness/result.ts';
import { namesIn } from '../../scripts/catalog-versions/advised-names.ts';
import { cataloguedPackages, compareWithPublished } from '../../scripts/catalog-versions/compare.ts';
import { FOLLOWED, MOST_DOWNLOADED } from '../../scripts/catalog-versions/followed.ts';
import { catalog, type LibraryFacts } from '../../src/catalog/index.ts';
import axios from '../../src/catalog/libraries/axios.ts';
import { createCatalogIndex } from '../../src/link/index.ts';
import { scratch } from '../support/scratch.ts';

const entry = (id: string, packages: string[], checked: string, versions?: string): LibraryFacts => ({
  ...axios,
  id,
  packages,
  checked,
  ...(versions !== undefined && { versions }),
});
const index = createCatalogIndex([
  entry('open', ['open', 'open-plugin', 'node:open'], '1.2.0'),
  entry('closed', ['closed'], '6.1.0', '>=5 <7'),
  entry('split-old', ['split'], '4.0.0', '<6'),
  entry('split', ['split'], '7.0.0', '>=6'),
  entry('cloud', ['@cloud/client-*'], '3.0.0'),
]);
const compare = (newest: Record<string, string>) =>
  compareWithPublished(index, Object.keys(newest), { published: (name) => ({ newest: newest[name] ?? '', versions: [] }) });

describe('the comparison of the catalog with the newest versions', () => {
  it('lists what is uncovered or a major version ahead', async () => {
    expect(await compare({ open: '2.0.0-rc.1', closed: '7.0.0', '@cloud/client-s3': '4.0.0', split: '7.9.0' })).toEqual({
      exitCode: 1,
      lines: [
        'ahead: open 2.0.0-rc.1; entries: open (*, checked at 1.2.0)',
        'uncovered: closed 7.0.0; entries: closed (>=5 <7, checked at 6.1.0)',
        'ahead: @cloud/client-s3 4.0.0; entries: cloud (*, checked at 3.0.0)',
        'Compared 4 of 4 packages: 3 behind.',
      ],
    });
  });

  it('accepts a newer minor, a major between two checked ones, and a second package with its own numbers', async () => {
    expect(await compare({ open: '1.9.0', split: '5.0.0', 'open-plugin': '9.0.0' })).toEqual({
      exitCode: 0,
      lines: ['Compared 3 of 3 packages: 0 behind.'],
    });
  });

  it('names each package that it could not compare, and goes on', async () => {
    expect(await compare({ other: '1.0.0', '@cloud/client-*': '3.0.0', open: '', split: '7.0.0' })).toEqual({
      exitCode: 2,
      lines: [
        'failed: other: not an npm package of the catalog',
        'failed: @cloud/client-*: not an npm package of the catalog',
        'failed: open: npm gave no version',
        'Compared 1 of 4 packages: 0 behind.',
      ],
    });
  });

  it('leaves built-ins and patterns out of --all', () => {
    expect(cataloguedPackages(index)).toEqual(['closed', 'open', 'open-plugin', 'split']);
  });

  it.each([
    ['open@1.2.0', process.version, []],
    ['open@0.9.0', process.version, ['proof: open has not run on open 1.9.0']],
    ['open@1.2.0', 'v20.20.2', ['proof: open last ran on Node v20.20.2']],
  ])('judges a proof that ran on %s and Node %s', async (measured, node, expected) => {
    const result = { node, facts: { 'retries.request': [{ package: measured }] } } as unknown as LabResult;
    const { lines } = await compareWithPublished(index, ['open'], {
      published: () => ({ newest: '1.9.0', versions: [] }),
      resultOf: () => result,
    });
    expect(lines.slice(0, -1)).toEqual(expected);
  });

  it('follows 50 packages of different entries, each by the package that `checked` is about', () => {
    const real = createCatalogIndex(catalog);
    expect(new Set(MOST_DOWNLOADED.map((name) => real.entries(name)[0]?.id)).size).toBe(50);
    expect(
      FOLLOWED.filter((name) => !real.entries(name).some(({ packages: [main = ''] }) => name.startsWith(main.replace('*', '')))),
    ).toEqual([]);
  });
});

describe('the check of the advice against each major version', () => {
  it.each([
    ['set `timeout: { request: 5000 }` in the options', ['timeout', 'request']],
    ['`Schedule.exponential(delay).pipe(Schedule.jittered)` and `times`', ['Schedule.exponential', 'pipe', 'Schedule.jittered', 'times']],
    ['`{ schedule, times }`', ['schedule', 'times']],
    ['`handler: new Handler({ signal: AbortSignal.timeout(5000) })` of `new Client`', ['handler', 'Handler', 'signal', 'Client']],
    ['`request: { fetch: async (url, init) => { await response.clone(); } }`', ['request', 'fetch']],
    ['an `AbortController` in `finally`, until `count < 3`', []],
  ])('reads the names in: %s', (text, names) => {
    expect(namesIn(text)).toEqual(names);
  });

  /** `sources` has the module of each release. */
  async function check(facts: Partial<LibraryFacts>, sources: Record<string, string>, dates?: Record<string, string>) {
    const versions = Object.keys(sources);
    const { lines } = await compareWithPublished(createCatalogIndex([{ ...entry('open', ['open'], '9.0.0'), ...facts }]), ['open'], {
      published: () => ({ newest: versions.at(-1) ?? '', versions: [...versions, '10.0.0-rc.1'], dates }),
      install: ({ version }) =>
        Promise.resolve(
          scratch({
            'load.mjs': 'export default (name) => import(name);',
            'node_modules/open/package.json': '{ "type": "module", "main": "index.js" }',
            'node_modules/open/index.js': sources[version] ?? '',
          }),
        ),
    });
    return lines;
  }
  const advising = (fix: string, more = {}) => ({ deadlines: { request: { ...axios.deadlines.request, fix, ...more } } });
  const [WITH, WITHOUT] = ['export default ({ limit }) => limit;', '// limit\nexport default ({ unlimited }) => unlimited;'];

  it('lists the last release of a major whose code lacks an option', async () => {
    expect(await check(advising('set `limit: 5`'), { '1.0.0': WITH, '1.1.0': WITHOUT, '2.0.0': WITHOUT, '2.1.0': WITH })).toEqual([
      'advice: open 1.1.0 lacks limit',
      'Compared 1 of 1 packages, and the advice for 2 of their major versions: 1 behind.',
    ]);
  });

  it('leaves out a major that ended before 2018, but not one that ended later or has no date', async () => {
    const sources = { '1.0.0': WITHOUT, '2.0.0': WITHOUT, '2.1.0': WITHOUT, '3.0.0': WITHOUT, '4.0.0': WITH };
    const dates = { '1.0.0': '2017-12-31T23:59:59.000Z', '2.0.0': '2017-12-31T23:59:59.000Z', '2.1.0': '2018-01-01T00:00:00.000Z' };
    expect(await check(advising('set `limit: 5`'), sources, dates)).toEqual([
      'advice: open 2.1.0 lacks limit',
      'advice: open 3.0.0 lacks limit',
      'Compared 1 of 1 packages, and the advice for 3 of their major versions: 2 behind.',
    ]);
  });

  it('checks the newest version, however old it is', async () => {
    const lines = await check(advising('set `limit: 5`'), { '1.0.0': WITHOUT }, { '1.0.0': '2014-01-01T00:00:00.000Z' });
    expect(lines.slice(0, -1)).toEqual(['advice: open 1.0.0 lacks limit']);
  });

  it('lists a missing member of an export, although another export has its name', async () => {
    const sources = { '3.0.0': 'export const Plan = { union() {} };', '4.0.0': 'export const Plan = {}, Sets = { union() {} };' };
    expect((await check(advising('use `Plan.union(a, b)`'), sources)).slice(0, -1)).toEqual(['advice: open 4.0.0 lacks Plan.union']);
  });

  it.each([
    { needs: { package: 'open', version: '2.0.0', name: 'limit' } },
    { variants: [{ when: { package: 'open', versions: '<2' }, fix: 'set `unlimited: false`' }] },
  ])('accepts a major that gets other advice: %j', async (more) => {
    expect((await check(advising('set `limit: 5`', more), { '1.0.0': WITHOUT, '2.0.0': WITH })).slice(0, -1)).toEqual([]);
  });

  it('checks the options of a retry only in the majors in which code can ask for it', async () => {
    const retry = {
      asked: 'option',
      form: 'operation',
      attempts: { paths: ['limit'], counts: 'retries', byDefault: 0 },
      delay: { byDefault: 'none' },
      jitter: { byDefault: false, path: 'spread' },
      evidence: [],
    } as const;
    const lines = await check({ deadlines: {}, retries: { request: retry } }, { '1.0.0': WITHOUT, '2.0.0': WITH });
    expect(lines.slice(0, -1)).toEqual(['advice: open 2.0.0 lacks spread']);
  });
});
