/** Says that a run did not check all that it was asked to. */
import { count } from '../markdown-text.ts';

/** `2 files were not checked in full`. */
export function notCheckedClause(files: number): string {
  return `${count(files, 'file')} ${files === 1 ? 'was' : 'were'} not checked in full`;
}

/** The last line of such a run; none if every file was checked. */
export function incompleteLines(files = 0): readonly string[] {
  return files === 0 ? [] : [`${notCheckedClause(files)}, so findings may be missing.`];
}
