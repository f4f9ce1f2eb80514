/** `--new-since`: untouched code is not new just because the analysis can now decide what it could not at the merge base. */
import type { Finding, Judgement } from '../../../rules/shared/core/finding.ts';
import { overlaps } from '../../../rules/shared/core/overlaps.ts';
import { isSourcePath } from '../../discover/index.ts';
import { provenanceOf } from '../../engine/provenance.ts';
import type { Analysis } from '../../engine/result.ts';
import type { AnalysedBase } from './new-since.ts';
import { sourceReader } from './source-reader.ts';

type Read = (path: string) => string | undefined;

/** Those of these findings in unchanged files where the base had a hotspot or an undecided site of their rule, in code that was used. */
export async function undecidedIn(base: AnalysedBase, findings: readonly Finding[], read: Read): Promise<readonly Finding[]> {
  const readBase = sourceReader(base.analysis.root, undefined, base.analysis.fileSystem);
  const candidates = findings.filter((finding) => !wasDecided(finding, base.analysis) && !citesNewCode(finding, read, readBase));
  if (candidates.length === 0) return [];
  const earlier = await base.inspect([...new Set(candidates.map(({ location }) => location.path))]);
  const open = [
    ...earlier.judgements.filter(({ verdict }) => verdict === 'unknown'),
    ...(earlier.hotspots ?? []).filter(({ source }) => source !== 'unused-code'),
  ];
  const provenance = provenanceOf(earlier);
  if (provenance === undefined) return [];
  // This loads the compiler, which a cached run otherwise does without.
  const { hasMissingOptions } = await import('../../engine/missing-options.ts');
  const wasOpen = ({ rule, location }: Finding): boolean =>
    open.some((one) => one.rule === rule && overlaps(one.location, location)) || hasMissingOptions(location, provenance.world);
  const disuse = provenance.disuse();
  const wasUsed = ({ location: { path, start } }: Finding): boolean => !disuse.isUnusedAt(path, start.offset);
  return candidates.filter((finding) => wasOpen(finding) && wasUsed(finding));
}

function wasDecided({ rule, location: { path, start } }: Finding, { judgements }: Analysis): boolean {
  const isThere = (one: Judgement): boolean =>
    one.rule === rule && one.location.path === path && one.location.start.offset === start.offset;
  return judgements.some((one) => isThere(one) && (one.verdict === 'holds' || one.verdict === 'breaks'));
}

/** Such as a request that was added to a helper, which an untouched transaction calls. */
function citesNewCode({ related }: Finding, read: Read, readBase: Read): boolean {
  const squeezed = (text = ''): string => text.replace(/\s+/g, '');
  return related.some(({ location: { path, start, end } }) => {
    if (!isSourcePath(path)) return false;
    const code = squeezed(read(path)?.slice(start.offset, end.offset));
    const timesIn = (text: string | undefined): number => squeezed(text).split(code).length;
    return code !== '' && timesIn(read(path)) > timesIn(readBase(path));
  });
}

/** Says which findings were left out for this reason. */
export function undecidedNotes(findings: readonly Finding[]): readonly string[] {
  return findings.map(
    ({ rule, location: { path, start } }) =>
      `${path}:${start.line}: this ${rule} finding counts as old: its file is unchanged, and the rule could not decide there at the merge base. Run without --new-since to see it`,
  );
}
