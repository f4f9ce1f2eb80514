/** Compares the catalog with the published versions of each package. */
import major from 'semver/functions/major.js';
import valid from 'semver/functions/valid.js';
import type { LabResult } from '../../lab/harness/result.ts';
import { versionGap, type CatalogIndex } from '../../src/link/index.ts';
import type { Release } from './advised-names.ts';
import { missingFromAdvice, releasesToCheck, type Published } from './check-advice.ts';

export interface Comparison {
  /** One for each thing that needs attention, and a summary. */
  readonly lines: readonly string[];
  /** 1: something is behind. 2: some package could not be compared. */
  readonly exitCode: 0 | 1 | 2;
}

/** Each is asked only about catalogued packages, and may throw. */
export interface Sources {
  readonly published: (name: string) => Published;
  /** Without these two, only the newest version's number is compared. */
  readonly resultOf?: (entry: string) => LabResult | undefined;
  readonly install?: (release: Release) => Promise<string>;
}

/** The packages that can be looked up. A pattern such as `@aws-sdk/client-*` names none. */
export function cataloguedPackages({ libraries }: CatalogIndex): readonly string[] {
  const names = libraries.flatMap(({ packages }) => packages).filter((name) => !name.startsWith('node:') && !name.endsWith('*'));
  return [...new Set(names)].sort();
}

export async function compareWithPublished(catalog: CatalogIndex, names: readonly string[], sources: Sources): Promise<Comparison> {
  const { published, resultOf, install } = sources;
  const behind: string[] = [];
  const failures: string[] = [];
  let [compared, majors] = [0, 0];
  for (const name of names) {
    try {
      if (!catalog.knowsPackage(name) || !/^(?:@[\w.-]+\/)?\w[\w.-]*$/.test(name)) throw new Error('not an npm package of the catalog');
      const releases = published(name);
      const { newest } = releases;
      if (valid(newest) === null) throw new Error('npm gave no version');
      behind.push(
        ...gapOf(catalog, { name, version: newest }),
        ...(resultOf ? oldProofs(catalog, { name, version: newest }, resultOf) : []),
      );
      for (const version of releasesToCheck(releases)) {
        const missing = install && (await missingFromAdvice(catalog, { name, version }, install));
        if (missing === undefined) continue;
        majors += 1;
        if (missing.length > 0) behind.push(`advice: ${name} ${version} lacks ${missing.join(', ')}`);
      }
      compared += 1;
    } catch (error) {
      failures.push(`failed: ${name}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  const advice = install ? `, and the advice for ${majors} of their major versions` : '';
  const summary = `Compared ${compared} of ${names.length} packages${advice}: ${behind.length} behind.`;
  return { lines: [...behind, ...failures, summary], exitCode: failures.length > 0 ? 2 : behind.length > 0 ? 1 : 0 };
}

function gapOf(catalog: CatalogIndex, { name, version }: Release): readonly string[] {
  const gap = versionGap(catalog, name, { version, from: 'lock' });
  const entries = catalog.entries(name).map(({ id, versions = '*', checked }) => `${id} (${versions}, checked at ${checked})`);
  return gap === undefined ? [] : [`${gap.kind}: ${gap.name}; entries: ${entries.join(', ')}`];
}

/** The proofs of the newest version's entries that did not run on its major, or on that of this Node. */
function oldProofs(
  catalog: CatalogIndex,
  { name, version }: Release,
  resultOf: (entry: string) => LabResult | undefined,
): readonly string[] {
  return catalog.library(name, { version, from: 'lock' }).flatMap(({ id }) => {
    const result = resultOf(id);
    if (result === undefined) return [];
    const measured = Object.values(result.facts).flat();
    if (!measured.some((one) => one.package.startsWith(`${name}@${major(version)}.`)))
      return [`proof: ${id} has not run on ${name} ${version}`];
    return major(result.node) < major(process.version) ? [`proof: ${id} last ran on Node ${result.node}`] : [];
  });
}
