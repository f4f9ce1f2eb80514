import { describe, expect, it } from 'vitest';
import { catalog } from '../../src/catalog/index.ts';
import { createFileHost } from '../../src/discover/index.ts';
import { World } from '../../src/engine/index.ts';
import { createCatalogIndex } from '../../src/link/index.ts';
import { scratch } from '../support/scratch.ts';

const asks = (times: number): string =>
  Array.from({ length: times }, (_, at) => `await fetch('https://stock.acme.dev/${String(at)}');\n`).join('');
const files = { 'few.ts': asks(1), 'a.ts': asks(200), 'b.ts': asks(200), 'c.ts': asks(200), 'last.ts': asks(1) };
const open = (steps?: number): World =>
  new World({ host: createFileHost(scratch(files)), catalog: createCatalogIndex(catalog), ...(steps !== undefined && { steps }) });

describe('the step limit of a search', () => {
  it('skips a file that exceeds it with a warning, and continues with other files', () => {
    const world = open(1000);
    expect(world.sites('a.ts').deadlines).toEqual([]);
    expect(world.sites('few.ts').deadlines).toHaveLength(1);
    expect(world.warnings).toEqual([
      {
        path: 'a.ts',
        message: 'not judged in full: the search for deadlines did not end in this file; this is a fault in fallacies',
        internal: true,
      },
    ]);
  });

  it('disables the search after three files exceed it, with one warning', () => {
    const world = open(1000);
    expect(['a.ts', 'b.ts', 'c.ts', 'last.ts'].flatMap((path) => world.sites(path).deadlines)).toEqual([]);
    expect(world.warnings.map(({ message }) => message)).toEqual([expect.stringContaining('in this file, nor in 3 more')]);
  });

  it('is not reached by 200 calls by default', () => {
    const world = open();
    expect(world.sites('a.ts').deadlines).toHaveLength(200);
    expect(world.warnings).toEqual([]);
  });
});
