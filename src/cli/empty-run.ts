import { whyNothingJudged } from '../../checklist/index.ts';
import type { FileContext } from '../../rules/shared/core/finding.ts';
import type { Analysis } from '../engine/result.ts';
import { notCheckedClause, visible } from '../report/index.ts';
import type { Io } from './io.ts';

/** Why no file of these contexts was judged, where one that was not checked in full does not count. `paths` are those of the run. */
export function whyEmptyRun(
  analysis: Pick<Analysis, 'files' | 'notJudged' | 'notCheckedInFull' | 'unreadPackages'>,
  contexts: readonly FileContext[],
  paths: readonly string[],
): string | undefined {
  const incomplete = new Set(analysis.notCheckedInFull);
  const judged = analysis.files.filter((file) => file.judged && contexts.includes(file.context));
  if (judged.length === 0) return whyNothingJudged(analysis, contexts, paths);
  return judged.every(({ path }) => incomplete.has(path))
    ? `${notCheckedClause(judged.length)}, and the rules ran on no other.`
    : undefined;
}

/**
 * Warns if there is a reason why no file was judged. `--changed`, `--staged` and `--new-since` judge unchanged files too,
 * so a change without source files is not an empty run.
 */
export async function warnIfEmpty(reason: string | undefined, io: Io): Promise<void> {
  if (reason !== undefined) await io.stderr.write(`warning: no file was judged: ${visible(reason)}\n`);
}
