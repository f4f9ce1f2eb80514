import { extname, join } from 'node:path/posix';
import type { FileContext } from '../../rules/shared/core/finding.ts';
import type { NotJudged } from './result.ts';
import type { FoundFiles } from './find-files.ts';
import { compare } from './order.ts';
import type { Survey } from './survey.ts';

/** Counts the selected files that no rule ran on, by reason. */
export function countNotJudged({ files, skipped, isSelected }: FoundFiles, survey: Survey, judged: ReadonlySet<string>): NotJudged {
  const contexts = new Map(survey.files.map(({ path, context }) => [path, context]));
  const reasons: (keyof NotJudged)[] = [
    ...files.filter((path) => isSelected(path) && !judged.has(path)).map((path) => contexts.get(path) ?? 'unreadable'),
    ...skipped.map(({ reason }) => reason),
  ];
  const counts: Partial<Record<keyof NotJudged, number>> = {};
  for (const reason of reasons.sort(compare)) counts[reason] = (counts[reason] ?? 0) + 1;
  return counts;
}

/** The selected files and folders that could not be read, if their code would have been judged: `src/big.ts`, but not `test/big.ts`. */
export function unreadPaths(
  { isSelected, unreadable }: FoundFiles,
  { unread, project }: Survey,
  contexts: readonly FileContext[],
): readonly string[] {
  const folders = unreadable.map((path) => ({ path, context: project.classify(join(path, 'index.js'), '').context }));
  const selected = [...unread.filter(({ path }) => isSelected(path)), ...folders];
  return selected.filter(({ context }) => contexts.includes(context)).map(({ path }) => path);
}

export function unsupportedTypesIn({ skipped }: FoundFiles): readonly string[] {
  const types = skipped.filter(({ reason }) => reason === 'unsupported').map(({ path }) => extname(path));
  return [...new Set(types)].filter((type) => type !== '').sort(compare);
}
