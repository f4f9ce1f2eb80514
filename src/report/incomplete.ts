/** Says that a run did not check all that it was asked to. */
import { count } from './markdown-text.ts';
import type { Step } from './check/ways-out.ts';

/** Why a run cannot vouch for the code. */
export interface Incomplete {
  /** The files and folders that were not checked in full, where `.` stands for a fault that concerns no single file. None if the run found no file to judge. */
  readonly paths: readonly string[];
}

const MAX_NAMED = 20;

/** `2 files were not checked in full`. */
export function notCheckedClause(files: number): string {
  return `${count(files, 'file')} ${files === 1 ? 'was' : 'were'} not checked in full`;
}

/** Completes the sentence that "Incomplete" begins. */
export function incompleteClause({ paths }: Incomplete): string {
  if (paths.length === 0) return 'no file was judged';
  const files = filesOf({ paths }).length;
  const causes = [paths.length > files && 'a fault in fallacies stopped a part of the analysis', files > 0 && notCheckedClause(files)];
  return `${causes.filter(Boolean).join(', and ')}, so findings may be missing`;
}

export const filesOf = ({ paths }: Incomplete): readonly string[] => paths.filter((path) => path !== '.');

export const REPORT_THE_FAULT = 'The warnings give the cause. Please report it.';

/** Names the files, as the entry of the settings that leaves them out. */
export function incompleteSteps(incomplete: Incomplete): readonly Step[] {
  const paths = filesOf(incomplete);
  if (paths.length === 0 && incomplete.paths.length > 0) return [{ text: REPORT_THE_FAULT, code: [] }];
  if (paths.length === 0)
    return [{ text: 'Check the path and the settings. A repository without server code does not need this check.', code: [] }];
  const globs = paths.slice(0, MAX_NAMED).map((path) => JSON.stringify(globOf(path)));
  const them = paths.length === 1 ? 'it' : 'them';
  const more = paths.length - globs.length;
  return [
    {
      text: `The warnings give the cause. Mend ${them}, or leave ${them} out by adding this to the settings of the root:`,
      code: [`"ignore": [${globs.join(', ')}]`],
    },
    ...(more > 0 ? [{ text: `Those are the first ${MAX_NAMED}. \`check --format json\` lists the other ${more} too.`, code: [] }] : []),
  ];
}

/** A glob for this path alone. One without a slash would match at any depth, and `[id].ts` would match `i.ts`. */
function globOf(path: string): string {
  return `${path.includes('/') ? '' : './'}${path.replace(/[\\*?[\]{}()!+@|"]/g, String.raw`\$&`)}`;
}
