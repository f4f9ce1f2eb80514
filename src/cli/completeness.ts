/** Decides whether a run checked the code. Every command and format uses this answer. */
import { createFileHost } from '../discover/index.ts';
import type { FileContext } from '../../rules/shared/core/finding.ts';
import { incompleteVerdict, printVerdicts, type Incomplete } from '../report/index.ts';
import type { SourcedAnalysis } from './check/snapshot-engine.ts';
import type { ExitCode, Io } from './io.ts';
import type { Threshold } from './threshold.ts';

export interface RunScope {
  readonly contexts: readonly FileContext[];
  /** From the root; none for all of it. */
  readonly paths: readonly string[];
  /** A commit, standard input or one of several roots. Such a part may well hold no server code. */
  readonly isPart?: boolean;
  /** Under `--new-since`, the untouched files that the base could not check either. */
  readonly uncheckedBefore?: ReadonlySet<string> | undefined;
}

type Checked = Pick<SourcedAnalysis, 'root' | 'fileSystem' | 'files' | 'notJudged' | 'notCheckedInFull'>;

/** Undefined if the run is complete. */
export function incompleteOf(analysis: Checked, scope: RunScope): Incomplete | undefined {
  const { files, notCheckedInFull = [] } = analysis;
  const paths = notCheckedInFull.filter((path) => scope.uncheckedBefore?.has(path) !== true);
  if (paths.length > 0) return { paths };
  return files.some(({ judged }) => judged) || mayJudgeNothing(analysis, scope) ? undefined : { paths };
}

/** The exit code of a run whose findings alone would give `code`. `--fail-on never` only reports. */
export function exitCodeOf(incomplete: Incomplete | undefined, failOn: Threshold, code: ExitCode): ExitCode {
  return incomplete !== undefined && failOn !== 'never' ? 2 : code;
}

/** For a run whose standard output has no verdict. */
export async function warnIfIncomplete(incomplete: Incomplete | undefined, io: Io): Promise<void> {
  if (incomplete !== undefined) await io.stderr.write(printVerdicts([incompleteVerdict(incomplete)], { colours: false, width: undefined }));
}

/** `check web/` may, beside a server. `check old/` may not if the code has moved away, nor may a check of a repository without a server. */
function mayJudgeNothing({ root, fileSystem, files, notJudged = {} }: Checked, { contexts, paths, isPart = false }: RunScope): boolean {
  if (isPart) return true;
  const host = createFileHost(root, { fileSystem });
  const named = paths.filter((path) => !path.startsWith('!'));
  const areFiles = named.length > 0 && named.every((path) => host.isFile(path));
  if (areFiles) return true;
  const hasCodeToJudge = files.some(({ context }) => contexts.includes(context));
  const holdsSource = Object.keys(notJudged).some((reason) => reason !== 'link');
  const holdsPackage = (folder: string): boolean => host.findManifests().some((manifest) => manifest.startsWith(`${folder}/`));
  return hasCodeToJudge && (holdsSource || named.some(holdsPackage));
}
