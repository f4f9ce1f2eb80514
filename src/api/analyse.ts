import { createFileHost, LiveProject } from '../discover/index.ts';
import type { Analysis } from '../engine/result.ts';
import { analyseSync } from '../engine/analyse.ts';
import { inputsFor, withLinkedFacts } from './linked/gather.ts';
import { resolveOptions, type AnalyseOptions, type ProjectOptions } from './options.ts';
import { withRemarks } from './remarks.ts';

/** Analyses the source files of a ts-morph project, with its unsaved edits. */
export function analyse(options: ProjectOptions | AnalyseOptions): Promise<Analysis>;
/** Analyses the repository at `root`. Rejects with an `InputError` for a missing root, an unmatched path or invalid settings. */
// eslint-disable-next-line @typescript-eslint/unified-signatures -- `Parameters` must still give the released type
export function analyse(options: AnalyseOptions): Promise<Analysis>;
export async function analyse(given: ProjectOptions | AnalyseOptions): Promise<Analysis> {
  const resolved = resolveOptions(given, 'analyse');
  const { options, project } = resolved;
  const inputs = inputsFor(options);
  const disk = project ? new LiveProject(project, options.root).open() : createFileHost(options.root);
  return Promise.resolve(withRemarks(withLinkedFacts(analyseSync(options, inputs?.watch(disk) ?? disk), inputs), resolved));
}
