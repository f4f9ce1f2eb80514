export { editInSteps } from './edit-answers.ts';
export { parseValidAnswers, RATINGS, SIZES, VERDICTS } from './parse-answers.ts';
export { answersTemplate, unansweredItems } from './template.ts';
export type { EntryEdit, EntryValues, Section } from './entry-edit.ts';
export {
  CONCLUSION_IDS,
  GUIDELINE_IDS,
  guidelineNumberOf,
  isFingerprint,
  isItemId,
  isReservedId,
  isSaveTime,
  namesFinding,
  riskIdOf,
  STATEMENT_IDS,
  unusedId,
} from './ids.ts';
export { DECISION_TEXT_KEYS, ENTRY_KEYS, keysOf, OUTCOME_KEYS } from './keys.ts';
export { formatLabel, parseLabel, TITLED_SECTIONS, type TitledSection } from './labels.ts';
export { citedSpellings, explicitPlaces, mapRiskIds, mentionsLabel, resolveReferences } from './references.ts';
export { idFor, splitId } from './service-ids.ts';
export { contentOf, storedEntries } from './stored-entries.ts';
export { formatPlace, parsePlace, splitNote } from './places.ts';
export { outcomeProblems } from './parse-outcome.ts';
export { usedByOf, type UsePair } from './used-by.ts';
export { hunksBetween } from './hunks.ts';
export { ANSWERS_FILE, ANSWERS_FILES, checkYamlLimits, findAnswersFile, readAnswers, readAnswersText } from './answers-file.ts';
export { EntryFaults, type EntryFault } from './entry-faults.ts';
