/** Joins a saved answer with what others have recorded in the same entry since its page was made, field by field. */
import type { EntryValues } from '../index.ts';
import { hasOtherLocation } from './added-risks.ts';
import { takesBack, type SavedAnswer } from './request.ts';
import { SAID_KEYS } from './said.ts';
import { subjectOfField, type Mark, type SaveHistory } from './save-history.ts';
import { hashOfText } from './seen.ts';

/** The fields that two people can fill in apart. Every other key is part of the judgement, on which they must agree. */
const FIELDS = ['title', 'severity', 'why', 'owner', 'due'] as const;
type Field = (typeof FIELDS)[number];

/** A saved answer, and what the record says on its subject. */
export interface Encounter {
  readonly answer: SavedAnswer;
  readonly subject: string;
  readonly said: EntryValues;
  readonly history: SaveHistory | undefined;
}

/** The answer as it can join the record: an owner beside another person's due date. Undefined if the two contradict each other. */
export function merged(encounter: Encounter): SavedAnswer | undefined {
  const { said, subject, history } = encounter;
  const isOwn = (key: Field): boolean => history?.wrote(subjectOfField(subject, key), hashOfText(said[key])) === true;
  const isShared = (key: Field): boolean => history?.sharedWith(subjectOfField(subject, key), hashOfText(said[key])) !== undefined;
  const answer = withOwnFieldsCleared(encounter.answer, isOwn);
  if (takesBack(answer) || !hasSameJudgement(answer, said)) return undefined;
  const differing = FIELDS.filter((key) => answer[key] !== undefined && answer[key] !== (said[key] ?? ''));
  // The page also saves fields that nobody edited there.
  const untouched = differing.filter((key) => isAsShown(answer, key, answer) && !isOwn(key));
  const isFree = (key: Field): boolean => untouched.includes(key) || isAsShown(answer, key, said) || (isOwn(key) && !isShared(key));
  return differing.every(isFree) ? { ...answer, ...Object.fromEntries(untouched.map((key) => [key, said[key] ?? ''])) } : undefined;
}

/**
 * What the history notes of each field, so that the chair can later change it beside other people's fields.
 * Only an answer that `isNews` to the record changes that.
 */
export function marksOfFields({ answer, subject, said, history }: Encounter, isNews: boolean): readonly Mark[] {
  return FIELDS.flatMap((key): Mark | [] => {
    const field = subjectOfField(subject, key);
    if (!isNews) return history?.markOf(field) ?? [];
    const isGiven = answer[key] !== undefined && !isAsShown(answer, key, answer);
    const isTakenBack = history?.hasAnswered(field) === true && (takesBack(answer) || answer[key] !== undefined);
    if (!isGiven && !isTakenBack) return [];
    const state = hashOfText(answer[key]);
    const isWritten = state !== hashOfText(said[key]) || history?.wrote(field, state) === true;
    return { subject: field, result: isWritten ? 'wrote' : 'agreed', state };
  });
}

/** Withdrawing an assignment takes back only the chair's own part of it. */
function withOwnFieldsCleared(answer: SavedAnswer, isOwn: (key: Field) => boolean): SavedAnswer {
  const { withdrawn, ...rest } = answer;
  const { section, part } = answer.seen;
  const isAssignment = part === 'assignment' || (section === 'risks' && part === undefined);
  const own = withdrawn && isAssignment ? (['owner', 'due'] as const).filter(isOwn) : [];
  return own.length === 0 ? answer : { ...rest, ...Object.fromEntries(own.map((key) => [key, ''])) };
}

/** An owner does not agree with a dismissal, and a reason does not fit another rating. */
function hasSameJudgement(answer: SavedAnswer, said: EntryValues): boolean {
  if (answer.seen.sites || hasOtherLocation(answer, said)) return false;
  if (answer.reopen) return said.outcome === undefined;
  const isSame = (key: (typeof SAID_KEYS)[number]): boolean =>
    answer[key] === undefined ? isAsShown(answer, key, said) : answer[key] === said[key];
  // The page has no box for a risk's reason.
  return SAID_KEYS.filter((key) => key !== 'reason' && !FIELDS.some((field) => field === key)).every(isSame);
}

/** Whether `values` have under this key what the page showed. False if its token does not say. */
export function isAsShown({ seen }: SavedAnswer, key: (typeof SAID_KEYS)[number], values: Pick<EntryValues, typeof key>): boolean {
  const shown = seen.answers.every((one) => one === '') ? {} : seen.shown;
  return shown !== undefined && (shown[key] ?? '') === hashOfText(values[key]);
}
