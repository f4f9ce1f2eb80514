export { editAnswers } from './edit-answers.ts';
export { parseValidAnswers } from './parse-answers.ts';
export { answersTemplate, unansweredItems } from './template.ts';
export type { EntryEdit, EntryValues, Section } from './entry-edit.ts';
export { riskIdOf } from './ids.ts';
export { formatPlace, parsePlace } from './places.ts';
