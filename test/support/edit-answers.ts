import { editInSteps, type EntryEdit } from '../../checklist/answers/index.ts';

/** The text after all the edits. */
export function editAnswers(name: string, text: string, edits: readonly EntryEdit[]): string {
  return [...editInSteps(name, text, edits)].at(-1) ?? text;
}
