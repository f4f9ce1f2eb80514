export { addNewEntries, editAnswers } from './edit-answers.ts';
export { parseValidAnswers } from './parse-answers.ts';
export { answersTemplate, unansweredItems } from './template.ts';
export type { EntryEdit, EntryValues, Section } from './entry-edit.ts';
export { idForTitle, isFingerprint, isItemId, riskIdOf } from './ids.ts';
export { ENTRY_KEYS } from './keys.ts';
export { storedEntries } from './stored-entries.ts';
export { formatPlace, parsePlace } from './places.ts';
