/** `--new-since`: a change does not fail for a file that it leaves alone, and that could not be checked before it. */
import { createFileHost } from '../../discover/index.ts';
import type { Snapshot } from '../git/snapshot.ts';
import type { Session } from '../session.ts';
import { analyseSelection, type RuleSelection } from './analyse-selection.ts';
import { settingsForBase } from './base-settings.ts';
import type { CacheFlags } from '../cache-directory.ts';
import { isEdited, type CurrentRequest } from './partner-files.ts';
import { withSnapshot, type SourcedAnalysis } from './snapshot-engine.ts';

/** Those of the files that were not checked in full which a base has unchanged, and cannot check either. */
export async function uncheckedInBase(
  bases: readonly Snapshot[],
  current: SourcedAnalysis,
  request: CurrentRequest,
  options: RuleSelection & CacheFlags,
  session: Session,
): Promise<ReadonlySet<string>> {
  const { root, fileSystem, config, notCheckedInFull = [] } = current;
  const { examples, hotspots = false } = request;
  const unchecked = new Set(notCheckedInFull);
  const before: string[] = [];
  for (const base of bases) {
    const files = base.files.filter((file) => unchecked.has(file.path) && !isEdited(file, current, request)).map(({ path }) => path);
    if (files.length === 0) continue;
    // A change elsewhere can make a file server code, or cause an internal fault in it.
    const settings = settingsForBase(createFileHost(root, { fileSystem: base }), createFileHost(root, { fileSystem }), config);
    const earlier = await analyseSelection(
      { root, paths: [], ...(examples && { examples }), hotspots, subset: { files, hotspotsAnsweredBy: 'these-files' } },
      options,
      withSnapshot(session, options, base, { settings }),
    );
    before.push(...files.filter((path) => earlier.notCheckedInFull?.includes(path)));
  }
  return new Set(before);
}
