/** Which files of the merge base `--new-since` has to judge. */
import { join } from 'node:path';
import { existsIn, isSourcePath } from '../../discover/index.ts';
import type { AnalysisRequest, FileSubset } from '../../engine/request.ts';
import type { StoredFile } from '../git/list-files.ts';
import type { Snapshot } from '../git/snapshot.ts';
import { matchesBlob } from './changed-files.ts';
import type { SourcedAnalysis } from './snapshot-engine.ts';

export type CurrentRequest = Pick<AnalysisRequest, 'paths' | 'examples' | 'subset' | 'buffers' | 'hotspots'>;

/** The source files of the base that are edited or gone. */
export function changedSources(base: Snapshot, current: SourcedAnalysis, request: CurrentRequest): ReadonlySet<string> {
  const exists = existsIn(current.root, current.fileSystem);
  const read = new Set(current.files.map(({ path }) => path));
  const changed = base.files.filter((file) =>
    read.has(file.path) ? isEdited(file, current, request) : isSourcePath(file.path) && !exists(file.path),
  );
  return new Set(changed.map(({ path }) => path));
}

/** Whether a file of the base now has another text. Object ids are compared, since a partial clone may lack the content. */
export function isEdited({ path, id }: StoredFile, { root, fileSystem }: SourcedAnalysis, { buffers }: CurrentRequest): boolean {
  return buffers?.has(path) === true || (fileSystem ? fileSystem.stat(join(root, path))?.stamp !== id : !matchesBlob(join(root, path), id));
}

/** A finding or hotspot is paired with one of the same rule, in the same file or in a `changed` one. Undefined: all files. */
export function filesWithPartners(
  base: Snapshot,
  current: SourcedAnalysis,
  { paths = [], subset }: CurrentRequest,
  changed: ReadonlySet<string>,
): FileSubset | undefined {
  const { root, fileSystem, findings, hotspots = [] } = current;
  const exists = existsIn(root, fileSystem);
  const sources = base.files.map(({ path }) => path).filter(isSourcePath);
  const gone = findings.length === 0 ? [] : sources.filter((path) => !exists(path));
  // Findings outside the given paths compete for those of a file that is gone, unless they have partners of their own.
  const hasCompetitors = gone.length > 0 && paths.length > 0;
  if (hasCompetitors && subset === undefined) return undefined;

  const reported = [...findings, ...hotspots].map(({ location }) => location.path);
  const unchanged = new Set(sources.filter((path) => !changed.has(path)));
  const origins = reported.every((path) => unchanged.has(path)) ? gone : changed;
  const wanted = new Set([...origins, ...(hasCompetitors && subset ? subset.files : reported)]);
  // A hotspot depends on every rule that could answer it.
  const rules = hotspots.length === 0 ? [...new Set(findings.map(({ rule }) => rule))] : undefined;
  return {
    files: sources.filter((path) => wanted.has(path)),
    hotspotsAnsweredBy: subset?.hotspotsAnsweredBy ?? 'all-files',
    ...(rules && { rules }),
    isForPairing: true,
  };
}
