/** Compares the catalog with the newest version of each package. */
import valid from 'semver/functions/valid.js';
import { versionGap, type CatalogIndex } from '../../src/link/index.ts';

export interface Comparison {
  /** One for each package that needs attention, and a summary. */
  readonly lines: readonly string[];
  /** 1: some package is uncovered or ahead. 2: some package could not be compared. */
  readonly exitCode: 0 | 1 | 2;
}

/** The packages that can be looked up. A pattern such as `@aws-sdk/client-*` names none. */
export function cataloguedPackages({ libraries }: CatalogIndex): readonly string[] {
  const names = libraries.flatMap(({ packages }) => packages).filter((name) => !name.startsWith('node:') && !name.endsWith('*'));
  return [...new Set(names)].sort();
}

/** `newestOf` is asked only about catalogued packages, and may throw. */
export function compareWithNewest(catalog: CatalogIndex, names: readonly string[], newestOf: (name: string) => string): Comparison {
  const gaps: string[] = [];
  const failures: string[] = [];
  for (const name of names) {
    try {
      if (!catalog.knowsPackage(name) || !/^(?:@[\w.-]+\/)?\w[\w.-]*$/.test(name)) throw new Error('not an npm package of the catalog');
      const version = valid(newestOf(name));
      if (version === null) throw new Error('npm gave no version');
      const gap = versionGap(catalog, name, { version, from: 'lock' });
      const entries = catalog.entries(name).map(({ id, versions = '*', checked }) => `${id} (${versions}, checked at ${checked})`);
      if (gap !== undefined) gaps.push(`${gap.kind}: ${gap.name}; entries: ${entries.join(', ')}`);
    } catch (error) {
      failures.push(`failed: ${name}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  const summary = `${names.length - failures.length} of ${names.length} compared, ${gaps.length} uncovered or ahead`;
  return { lines: [...gaps, ...failures, summary], exitCode: failures.length > 0 ? 2 : gaps.length > 0 ? 1 : 0 };
}
