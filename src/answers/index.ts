export { editAnswers, editInSteps } from './edit-answers.ts';
export { parseValidAnswers, RATINGS } from './parse-answers.ts';
export { answersTemplate, unansweredItems } from './template.ts';
export type { EntryEdit, EntryValues, Section } from './entry-edit.ts';
export { GUIDELINE_IDS, guidelineNumberOf, idForTitle, isFingerprint, isItemId, isReservedId, riskIdOf, STATEMENT_IDS } from './ids.ts';
export { DECISION_TEXT_KEYS, ENTRY_KEYS, OUTCOME_KEYS } from './keys.ts';
export { storedEntries } from './stored-entries.ts';
export { formatPlace, parsePlace, splitNote } from './places.ts';
export { outcomeProblems } from './parse-outcome.ts';
