/** What other files contribute to the results of a few, so that these equal those of a full run. */
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import { rulesAnswering } from '../../rules/shared/hotspots/hotspots.ts';
import { YIELDING_FROM_ELSEWHERE } from '../../rules/shared/core/one-cause.ts';
import { findHotspots } from './hotspots.ts';
import { brokenIn, type FileToJudge, type JudgedFile } from './judge-files.ts';
import type { World } from './world.ts';

/** Parts of the full run. */
export interface FullRun {
  /** All rules, on those of these files that the full run judges. */
  readonly ofFiles: (paths: readonly string[]) => readonly JudgedFile[];
  /** These rules, on all files. */
  readonly ofRules: (ids: readonly string[]) => readonly JudgedFile[];
}

/** Those of `files` whose rules may place a finding in one of `targets`. */
export function reportingIn(targets: ReadonlySet<string>, files: readonly FileToJudge[], world: World): readonly string[] {
  const reportsThere = ({ path, chosen }: FileToJudge): boolean => {
    try {
      return chosen.some(({ rule, options }) => rule.reportsAt?.(() => world.sites(path), options).some((at) => targets.has(at.path)));
    } catch {
      // A file that cannot be linked has no findings, and gets its warning when it is judged.
      return false;
    }
  };
  return files.filter((file) => !targets.has(file.path) && reportsThere(file)).map(({ path }) => path);
}

/** Adds the files with a finding that shares a cause with one of theirs. */
export function withSharedCauses(judged: readonly JudgedFile[], run: FullRun): readonly JudgedFile[] {
  const seen = new Set(judged.map(({ path }) => path));
  const yielding = judged.flatMap(brokenIn).flatMap(({ rule }) => YIELDING_FROM_ELSEWHERE[rule] ?? []);
  const incoming = yielding.length === 0 ? [] : run.ofRules(yielding).filter((file) => causesOf(file).some((path) => seen.has(path)));
  const all = [...judged];
  let next = [...incoming.map(({ path }) => path), ...judged.flatMap(causesOf)];
  while (next.length > 0) {
    const added = run.ofFiles([...new Set(next)].filter((path) => !seen.has(path)));
    for (const path of next) seen.add(path);
    all.push(...added);
    next = added.flatMap(causesOf);
  }
  return all;
}

/** A finding in any file can answer a hotspot, so the rules that a hotspot asks about run everywhere. */
export function hotspotsOfSubset(judged: readonly JudgedFile[], world: World, run: FullRun): readonly Hotspot[] {
  const ran = new Set<string>();
  let others: readonly JudgedFile[] = [];
  for (;;) {
    // Removing one hotspot can uncover another at the same place.
    const hotspots = findHotspots(judged, world, others);
    const missing = hotspots.flatMap(rulesAnswering).filter((id) => !ran.has(id));
    if (missing.length === 0) return hotspots;
    for (const id of missing) ran.add(id);
    others = [...others, ...run.ofRules(missing)];
  }
}

function causesOf(file: JudgedFile): readonly string[] {
  return brokenIn(file)
    .flatMap(({ yieldsTo }) => yieldsTo?.at ?? [])
    .map(({ path }) => path);
}
