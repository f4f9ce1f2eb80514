/** The first step of `check`: what to judge, and what to compare it with. A corrupt baseline or an unknown ref fails here, before any analysis. */
import { InputError } from '../../base/input-error.ts';
import { decodeText, sizeLimit } from '../../discover/index.ts';
import { baselineAt } from '../../engine/baseline.ts';
import type { FileSubset } from '../../engine/request.ts';
import type { Snapshot } from '../git/snapshot.ts';
import type { Io } from '../io.ts';
import { selectPaths, type Selection } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { changedSince } from './changed-files.ts';
import { withChangedSettings } from './changed-settings.ts';
import { validateSarifFlags, validateShow, type CheckOptions } from './check-options.ts';
import type { Filters } from './filter-findings.ts';
import { hotspotLister, type HotspotLister } from './list-hotspots.ts';
import { openBases } from './new-since.ts';
import { widenForPreCommit } from './pre-commit.ts';
import { openIndex, STAGED_ONLY_NOTE, stagedChangesSince, stagedFiles } from './staged.ts';

interface Sources extends Selection {
  /** `--stdin`. */
  readonly buffers?: ReadonlyMap<string, string>;
}

export interface Input {
  /** The paths on the command line. */
  readonly given: readonly string[];
  /** With the flags that pre-commit's mode replaces. */
  readonly options: CheckOptions;
  readonly sources: Sources;
  /** `--staged`. */
  readonly index: Snapshot | undefined;
  /** `--staged-only`. */
  readonly subset: FileSubset | undefined;
  /** `--new-since`. */
  readonly bases: readonly Snapshot[] | undefined;
  /** The baseline and `--changed`. */
  readonly filters: Filters;
  /** `--show hotspots`. */
  readonly listHotspots: HotspotLister | undefined;
  readonly notes: readonly string[];
}

export async function chooseInput(given: readonly string[], asked: CheckOptions, session: Session): Promise<Input> {
  const { io, config } = session;
  validateSarifFlags(asked);
  validateShow(asked);
  const widened = widenForPreCommit(asked, io);
  const options: CheckOptions = { ...asked, ...widened?.flags };
  const sources = await chooseSources(given, options, io);
  const { root } = sources;
  const { index, notes: indexNotes = [] } = options.staged ? openIndex(sources, session) : {};
  const filters = withChangedSettings(chooseFilters(sources, options, io, index), root, config, index);
  const bases = options.newSince === undefined ? undefined : openBases(options.newSince, root, io.env, index);
  const listHotspots = options.show?.includes('hotspots') ? await hotspotLister(root, io, index) : undefined;
  const subset = index && options.stagedOnly ? stagedFiles(index, root, io.env) : undefined;
  const notes = [...indexNotes, ...(widened ? [widened.note] : []), ...(subset ? [STAGED_ONLY_NOTE] : [])];
  return { given, options, sources, index, subset, bases, filters, listHotspots, notes };
}

async function chooseSources(given: readonly string[], { stdin, stdinFilename, staged = false }: CheckOptions, io: Io): Promise<Sources> {
  if (!stdin) return selectPaths(given, io.cwd, { mayBeNew: staged });
  if (stdinFilename === undefined) throw new InputError('--stdin needs --stdin-filename: imports are resolved from that path');
  if (given.length > 0) throw new InputError('--stdin cannot be combined with paths');
  const selection = selectPaths([stdinFilename], io.cwd, { mayBeNew: true });
  const [path] = selection.paths;
  if (path === undefined) throw new InputError(`--stdin-filename must be a file, not ${stdinFilename}`);
  // Even as UTF-16 with its mark, a text that is cut off here is past the limit, so it is never taken for the whole.
  const text = await io.readStdin(decodeText, 2 * sizeLimit(path) + 4);
  return { ...selection, buffers: new Map([[path, text]]) };
}

function chooseFilters(
  { root }: Sources,
  { baseline, changed, stagedOnly = false }: CheckOptions,
  { env }: Io,
  index: Snapshot | undefined,
): Filters {
  const changesSince = (ref: string): Filters['isChanged'] =>
    index ? stagedChangesSince(ref, index, { root, env, flag: '--changed' }) : changedSince(ref, root, env);
  return {
    baseline: baseline ? baselineAt(root, index) : undefined,
    isChanged: changed === undefined ? undefined : changesSince(changed),
    stagedOnly,
  };
}
