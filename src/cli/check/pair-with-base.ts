/** `--new-since`: finds the partners of the current findings and hotspots in the merge base. */
import type { Finding, Hotspot } from '../../../rules/shared/core/finding.ts';
import { toEntry } from '../../baseline/index.ts';
import { existsIn } from '../../discover/index.ts';
import type { Version } from '../../engine/follow-edits.ts';
import type { Reported } from '../../engine/traits.ts';
import { matchRun, type Run } from '../baseline/match-run.ts';
import type { AnalysedBase, Paired, Preexisting } from './new-since.ts';
import { sourceReader } from './source-reader.ts';
import { undecidedIn } from './undecided-in-base.ts';

type Item = Reported & Pick<Finding, 'fingerprint' | 'suppression'>;
type Pairing<T> = (earlier: Version<T>, current: Version<T>) => Promise<ReadonlyMap<T, T>>;

/** Pairs as a baseline does, then follows moves and edits. Accepted findings take part, or their partners could hide new ones. */
export async function pairWithBase({ baseline, bases, damaged }: Preexisting, run: Run): Promise<Paired> {
  const { analysis } = run;
  const matches = new Map(matchRun(baseline, run));
  const current = analysis.hotspots ?? [];
  const hotspots = new Set(
    bases
      .flatMap((base) => base.analysis.hotspots ?? [])
      .filter(isOpen)
      .map(({ fingerprint }) => fingerprint),
  );
  const taken = new Set([...matches.values(), ...current].map(({ fingerprint }) => fingerprint));
  const unmatched = (): readonly Finding[] => analysis.findings.filter((finding) => isOpen(finding) && !matches.has(finding));
  const questions = current.map(asItem);
  const inPlace: Pairing<Item> = async (earlier, now) =>
    (await import('../../engine/pair-hotspots.ts')).pairHotspots(earlier, now, questions, existsIn(analysis.root, analysis.fileSystem));
  for (const base of bases) {
    for (const [now, before] of await follow(base, base.analysis.findings, run, unmatched(), taken, byEdits))
      matches.set(now, toEntry(before));
    const earlier = (base.analysis.hotspots ?? []).map(asItem);
    for (const pairing of [inPlace, byEdits<Item>]) {
      const unpaired = questions.filter(({ fingerprint }) => !hotspots.has(fingerprint));
      for (const [now] of await follow(base, earlier, run, unpaired, taken, pairing)) hotspots.add(now.fingerprint);
    }
  }
  const undecided = new Set<Finding>();
  for (const base of bases) {
    for (const finding of await undecidedIn(base, unmatched().filter(isUnchangedIn(base)), analysis)) undecided.add(finding);
  }
  return { matches, hotspots, undecided, damaged };
}

/** This loads the compiler, which a cached run otherwise does without. */
async function byEdits<T extends Item>(earlier: Version<T>, current: Version<T>): Promise<ReadonlyMap<T, T>> {
  return (await import('../../engine/follow-edits.ts')).followEdits(earlier, current);
}

function isUnchangedIn({ analysis, changed }: AnalysedBase): (item: Item) => boolean {
  const paths = new Set(analysis.files.map(({ path }) => path));
  return ({ location: { path } }) => paths.has(path) && !changed.has(path);
}

/** `taken` has the fingerprints of the earlier items that have a partner, and gains the new ones. */
async function follow<T extends Item>(
  base: AnalysedBase,
  earlier: readonly T[],
  run: Run,
  current: readonly T[],
  taken: Set<string>,
  pairing: Pairing<T>,
): Promise<ReadonlyMap<T, T>> {
  const free = earlier.filter((one) => isOpen(one) && !taken.has(one.fingerprint) && base.changed.has(one.location.path));
  const rules = new Set(free.map(({ rule }) => rule));
  const isUnchanged = isUnchangedIn(base);
  const unpaired = current.filter((one) => isOpen(one) && rules.has(one.rule) && !isUnchanged(one));
  if (unpaired.length === 0) return new Map();
  const partners = await pairing({ unpaired: free, textOf: textsOf(base) }, { unpaired, textOf: textsOf(run) });
  for (const { fingerprint } of partners.values()) taken.add(fingerprint);
  return partners;
}

function textsOf({ analysis: { root, fileSystem, warnings }, buffers }: Run): (path: string) => string | undefined {
  const read = sourceReader(root, buffers, fileSystem);
  const exists = existsIn(root, fileSystem);
  const damaged = new Set(warnings.filter(({ about }) => about !== 'suppression').map(({ path }) => path));
  return (path) => (damaged.has(path) ? undefined : (read(path) ?? (exists(path) ? undefined : '')));
}

function asItem({ rule, source, location, fingerprint, suppression }: Hotspot): Item {
  return { rule: `${rule} ${source}`, location, fingerprint, related: [], ...(suppression && { suppression }) };
}

function isOpen({ suppression }: Pick<Finding, 'suppression'>): boolean {
  return suppression === undefined;
}
