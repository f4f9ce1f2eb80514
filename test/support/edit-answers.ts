import { editInSteps } from '../../checklist/answers/index.ts';

/** The text after all the edits. */
export const editAnswers = (name, text, edits) => [...editInSteps(name, text, edits)].at(-1) ?? text;
