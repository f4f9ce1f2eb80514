import { describe, expect, it } from 'vitest';
import { cataloguedPackages, compareWithNewest } from '../../scripts/catalog-versions/compare.ts';
import type { LibraryFacts } from '../../src/catalog/index.ts';
import axios from '../../src/catalog/libraries/axios.ts';
import { createCatalogIndex } from '../../src/link/index.ts';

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
const compare = (newest: Record<string, string>) => compareWithNewest(index, Object.keys(newest), (name) => newest[name] ?? '');

describe('the comparison of the catalog with the newest versions', () => {
  it('lists what is uncovered or a major version ahead', () => {
    expect(compare({ open: '2.0.0-rc.1', closed: '7.0.0', '@cloud/client-s3': '4.0.0', split: '7.9.0' })).toEqual({
      exitCode: 1,
      lines: [
        'ahead: open 2.0.0-rc.1; entries: open (*, checked at 1.2.0)',
        'uncovered: closed 7.0.0; entries: closed (>=5 <7, checked at 6.1.0)',
        'ahead: @cloud/client-s3 4.0.0; entries: cloud (*, checked at 3.0.0)',
        '4 of 4 compared, 3 uncovered or ahead',
      ],
    });
  });

  it('accepts a newer minor, a major between two checked ones, and a second package with its own numbers', () => {
    expect(compare({ open: '1.9.0', split: '5.0.0', 'open-plugin': '9.0.0' })).toEqual({
      exitCode: 0,
      lines: ['3 of 3 compared, 0 uncovered or ahead'],
    });
  });

  it('names each package that it could not compare, and goes on', () => {
    expect(compare({ other: '1.0.0', '@cloud/client-*': '3.0.0', open: '', split: '7.0.0' })).toEqual({
      exitCode: 2,
      lines: [
        'failed: other: not an npm package of the catalog',
        'failed: @cloud/client-*: not an npm package of the catalog',
        'failed: open: npm gave no version',
        '1 of 4 compared, 0 uncovered or ahead',
      ],
    });
  });

  it('leaves built-ins and patterns out of --all', () => {
    expect(cataloguedPackages(index)).toEqual(['closed', 'open', 'open-plugin', 'split']);
  });
});
