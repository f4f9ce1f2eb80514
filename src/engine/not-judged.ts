import { extname } from 'node:path/posix';
import type { InputWarning, NotJudged } from './result.ts';
import type { FoundFiles } from './find-files.ts';
import { isTooDeepWarning } from './input-warnings.ts';
import { compare } from './order.ts';
import type { Survey } from './survey.ts';
import type { World } from './world.ts';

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

/** The files that could not be read, or whose analysis did not finish. `warnings` are those of the judged files. */
export function notCheckedInFull(
  { isSelected }: FoundFiles,
  survey: Survey,
  world: World,
  warnings: readonly InputWarning[],
): readonly string[] {
  const tooDeep = warnings.filter(isTooDeepWarning).map(({ path }) => path);
  return [...new Set([...survey.unread.filter(isSelected), ...tooDeep, ...world.incompleteFiles])].sort(compare);
}

export function unsupportedTypesIn({ skipped }: FoundFiles): readonly string[] {
  const types = skipped.filter(({ reason }) => reason === 'unsupported').map(({ path }) => extname(path));
  return [...new Set(types)].filter((type) => type !== '').sort(compare);
}
