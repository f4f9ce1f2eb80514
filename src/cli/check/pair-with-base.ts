/** `--new-since`: finds the partners of the current findings and hotspots in the merge base. */
import type { Finding, Hotspot } from '../../../rules/shared/core/finding.ts';
import { toEntry } from '../../baseline/index.ts';
import { existsIn } from '../../discover/index.ts';
import type { Analysis } from '../../engine/result.ts';
import type { Reported } from '../../engine/traits.ts';
import { matchRun } from '../baseline/match-run.ts';
import type { AnalysedBase, Paired, Preexisting } from './new-since.ts';
import type { SourcedAnalysis } from './snapshot-engine.ts';
import { sourceReader } from './source-reader.ts';

interface Run {
  readonly analysis: SourcedAnalysis;
  readonly buffers?: ReadonlyMap<string, string> | undefined;
  readonly allPaths?: Analysis | undefined;
  readonly isChanged?: ((path: string) => boolean) | undefined;
}

type Item = Reported & Pick<Finding, 'fingerprint' | 'suppression'>;

/** Pairs as a baseline does, then follows moves and edits. Accepted findings take part, or their partners could hide new ones. */
export async function pairWithBase({ baseline, bases, damaged }: Preexisting, run: Run): Promise<Paired> {
  const { analysis, allPaths, isChanged } = run;
  const matches = new Map(matchRun(baseline, analysis, allPaths, isChanged));
  const current = analysis.hotspots ?? [];
  const hotspots = new Set(
    bases
      .flatMap((base) => base.analysis.hotspots ?? [])
      .filter(isOpen)
      .map(({ fingerprint }) => fingerprint),
  );
  const taken = new Set([...matches.values(), ...current].map(({ fingerprint }) => fingerprint));
  for (const base of bases) {
    const findings = analysis.findings.filter((finding) => !matches.has(finding));
    for (const [now, before] of await follow(base, base.analysis.findings, run, findings, taken)) matches.set(now, toEntry(before));
    const questions = current.filter(({ fingerprint }) => !hotspots.has(fingerprint)).map(asItem);
    for (const [now] of await follow(base, (base.analysis.hotspots ?? []).map(asItem), run, questions, taken))
      hotspots.add(now.fingerprint);
  }
  return { matches, hotspots, damaged };
}

/** `taken` has the fingerprints of the earlier items that have a partner, and gains the new ones. */
async function follow<T extends Item>(
  base: AnalysedBase,
  earlier: readonly T[],
  run: Run,
  current: readonly T[],
  taken: Set<string>,
): Promise<ReadonlyMap<T, T>> {
  const free = earlier.filter((one) => isOpen(one) && !taken.has(one.fingerprint) && base.changed.has(one.location.path));
  const rules = new Set(free.map(({ rule }) => rule));
  const unchanged = new Set(base.analysis.files.map(({ path }) => path).filter((path) => !base.changed.has(path)));
  const unpaired = current.filter((one) => isOpen(one) && rules.has(one.rule) && !unchanged.has(one.location.path));
  if (unpaired.length === 0) return new Map();
  // This loads the compiler, which a cached run otherwise does without.
  const { followEdits } = await import('../../engine/follow-edits.ts');
  const partners = followEdits({ unpaired: free, textOf: textsOf(base) }, { unpaired, textOf: textsOf(run) });
  for (const { fingerprint } of partners.values()) taken.add(fingerprint);
  return partners;
}

function textsOf({ analysis: { root, fileSystem, warnings }, buffers }: Run): (path: string) => string | undefined {
  const read = sourceReader(root, buffers, fileSystem);
  const exists = existsIn(root, fileSystem);
  const damaged = new Set(warnings.filter(({ about }) => about !== 'suppression').map(({ path }) => path));
  return (path) => (damaged.has(path) ? undefined : (read(path) ?? (exists(path) ? undefined : '')));
}

function asItem(hotspot: Hotspot): Item {
  return { ...hotspot, rule: `${hotspot.rule} ${hotspot.source}`, related: [] };
}

function isOpen({ suppression }: Pick<Finding, 'suppression'>): boolean {
  return suppression === undefined;
}
