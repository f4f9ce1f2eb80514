/** The risks that a chair raises, corrects, closes or withdraws on the page, at a place or on their own. */
import { guidelineOfAddedRisk } from '../../judge/entries/item-of-place.ts';
import { namesFingerprint } from '../../../src/base/short-id.ts';
import { faultOf } from '../../model/answer-fault.ts';
import { WITHDRAWN } from '../../model/page-record.ts';
import type { Review } from '../../model/review.ts';
import { unusedId, type EntryValues } from '../index.ts';
import { ADDED, hasOtherLocation } from './added-risks.ts';
import { recordedIds, type Entry } from './entries.ts';
import { currentId, riskDefaults } from './page-places.ts';
import { takesBack, type Request, type SavedAnswer } from './request.ts';
import { describeClosed, hasConfirmedOutcome, isClosed } from './risk-outcome.ts';
import { coveringRiskOf, type Seen } from './seen.ts';

/** A saved answer that is to be recorded. */
export interface Accepted {
  readonly answer: SavedAnswer;
  readonly entry: Entry | undefined;
  /** The chair wrote the entry, or saw it on the page. */
  readonly isKnown: boolean;
}

/** On a recorded risk, `withdrawn` takes back only the owner and the due date. */
export function withdrawsRisk({ seen, remove, withdrawn }: SavedAnswer): boolean {
  return seen.section === 'risks' && (remove === true || (withdrawn === true && seen.part === 'added'));
}

/**
 * The page corrects only open risks, so a correction without an outcome also says that the risk is open.
 * Each file repeats the risks that its page added, so one of those says that only after "Keep mine".
 */
export function reopensRisk({ seen, title, outcome, reopen, replaces }: SavedAnswer, stored: EntryValues, date: string): boolean {
  if (outcome !== undefined || !isClosed(stored, date)) return false;
  return reopen === true || stored.why === WITHDRAWN || (title !== undefined && (seen.part !== 'added' || replaces !== undefined));
}

export function riskObstacle(answer: SavedAnswer, entry: Entry | undefined, date: string): string | undefined {
  const fault = faultOf({ judgement: answer.outcome, why: answer.why, expires: answer.expires }, date);
  if (fault !== undefined) return fault.message;
  if (entry === undefined) return answer.seen.part === 'added' ? undefined : 'The risk was removed. Your next page offers to add it again.';
  return answer.seen.part === 'added' && answer.replaces === undefined && hasConfirmedOutcome(entry.values)
    ? `The risk ${describeClosed(entry.values)}. To change it, first use \`fallacies answer ${entry.id} --reopen\`.`
    : undefined;
}

interface RiskContext {
  readonly review: Review;
  readonly date: string;
  /** The chair raised the risk on the page, and nobody else has touched it. No other risk is ever deleted. */
  readonly isChairsAlone: (risk: Entry) => boolean;
}

function about(section: 'risks' | 'hotspots', id: string): Request {
  return { ids: [id], seen: { section, ids: [id], answers: [] } };
}

function rejection(id: string, { by, dismissed = WITHDRAWN }: SavedAnswer): Request {
  return { ...about('risks', id), dismissed, ...(by && { by }) };
}

/** A plain answer of no is a risk too. Before another answer replaces it, it moves to `risks` and is closed there. */
function closedAnswers(accepted: readonly Accepted[], entries: readonly Entry[], review: Review): readonly Request[] {
  const taken = new Set(entries.map(({ id }) => id));
  return [...new Set(accepted.flatMap(({ entry }) => entry ?? []))].flatMap((entry) => {
    const risk = review.reviewerRisks?.find(({ id, origin }) => origin === 'hotspot' && namesFingerprint(id, currentId(entry.id, review)));
    const ending = accepted.filter((one) => one.entry === entry && one.answer.seen.cited && one.answer.title === undefined);
    const remains = recordedIds(entry).some((id) => !ending.some(({ answer }) => answer.seen.ids.includes(currentId(id, review))));
    if (risk === undefined || risk.proposed || remains || ending[0] === undefined) return [];
    const { what: title, severity, at, by = '', on = '', owner = '', due = '', ticket = '' } = risk;
    const id = unusedId(title, taken);
    taken.add(id);
    const reason = `The hotspot at ${at.path}:${at.line} was answered no.`;
    return [{ ...about('risks', id), title, severity, reason, by, on, owner, due, ticket }, rejection(id, ending[0].answer)];
  });
}

function namersOf({ id }: Entry, entries: readonly Entry[]): readonly Entry[] {
  return entries.filter(({ values }) => [values.risk, values.duplicateOf, ...(values.risks ?? [])].includes(id));
}

function idsOf(entries: readonly Entry[], review: Review): readonly string[] {
  return entries.flatMap(recordedIds).map((id) => currentId(id, review));
}

/** It has no text for which the page has no box, and only places rely on it, so it ends with their answers. `shown` is what an earlier page gave its risks. */
export function hasOnlyPageTexts(risk: Entry, entries: readonly Entry[], review: Review, shown: readonly Seen['risk'][] = []): boolean {
  const { reason = '', fix, ticket, outcome } = risk.values;
  const namers = namersOf(risk, entries);
  const defaults = [...idsOf(namers, review).map((id) => riskDefaults(id, review)), ...shown];
  const isDefault = guidelineOfAddedRisk(risk.id) ? reason.startsWith(ADDED) : defaults.some((one) => one?.reason === reason);
  return isDefault && (fix ?? ticket ?? outcome) === undefined && namers.every(({ section }) => section === 'hotspots');
}

/** Takes the answers to places and risks. Removals may repeat. */
export function riskRequests(
  accepted: readonly Accepted[],
  entries: readonly Entry[],
  { review, date, isChairsAlone }: RiskContext,
): readonly Request[] {
  const answersOn = (risk: Entry): readonly Accepted[] => accepted.filter(({ entry }) => entry?.values.risk === risk.id);
  const isOfPage = (risk: Entry): boolean =>
    hasOnlyPageTexts(
      risk,
      entries,
      review,
      answersOn(risk).map(({ answer }) => answer.seen.risk),
    );
  const unanswered = (risk: Entry): readonly string[] =>
    idsOf(namersOf(risk, entries), review).filter((id) => !answersOn(risk).some(({ answer }) => answer.seen.ids.includes(id)));
  const removal = (section: 'risks' | 'hotspots', id: string): Request => ({ ...about(section, id), remove: true });
  const ending = (risk: Entry, answer: SavedAnswer): Request =>
    isChairsAlone(risk) ? removal('risks', risk.id) : rejection(risk.id, answer);
  const takenBack = accepted.flatMap(({ answer, entry }) => (entry && withdrawsRisk(answer) && isOfPage(entry) ? entry : []));
  const decided = accepted.flatMap(({ answer, entry }) => (entry && answer.outcome ? entry : []));

  /** A risk changes or ends with the answers to its places, unless something else relies on it. */
  const atPlace = (answer: SavedAnswer, risk: Entry | undefined): readonly Request[] => {
    const reopening: Request = { ids: answer.ids, seen: answer.seen, remove: true };
    const request = takesBack(answer) ? reopening : answer;
    if (risk && takenBack.includes(risk)) return [answer.title === risk.values.title ? reopening : request];
    if (risk === undefined || risk.values.proposed || risk.values.outcome || unanswered(risk).length > 0) return [request];
    if (!answersOn(risk).every(({ isKnown }) => isKnown)) return [request];
    const titles = answersOn(risk).flatMap((one) => one.answer.title ?? []);
    const title = titles.find((one) => one === risk.values.title) ?? titles[0];
    const endsRisk = isOfPage(risk) && !decided.includes(risk) && answer === answersOn(risk).at(-1)?.answer;
    if (title === undefined) return endsRisk ? [request, ending(risk, answer)] : [request];
    return [answer.title === title ? { ...request, corrects: risk.id } : request];
  };

  const requestsOf = ({ answer, entry }: Accepted): readonly Request[] => {
    if (answer.seen.cited) return atPlace(answer, coveringRiskOf(entry, entries));
    const { withdrawn, remove, ...request } = answer;
    if (entry === undefined) return [request];
    if (takenBack.includes(entry)) return [...unanswered(entry).map((id) => removal('hotspots', id)), ending(entry, answer)];
    if (withdrawsRisk(answer)) return [rejection(entry.id, answer)];
    if (withdrawn ?? remove) return [{ ...request, owner: '', due: '' }];
    // Only a confirmation replaces the places.
    const { places = [], reopen, ...rest } = request;
    const moved = hasOtherLocation(answer, entry.values) && { places, confirm: true };
    const reopens = reopen ? isClosed(entry.values, date) : reopensRisk(answer, entry.values, date);
    // With a reason, it would be a new risk in the place of the closed one.
    const { reason, ...correction } = rest;
    return [reopens ? { ...correction, ...moved, reopen: true } : { ...correction, ...(reason && { reason }), ...moved }];
  };
  const requests = accepted.flatMap((one) => requestsOf(one).map((request) => ({ ...request, origin: one.answer.seen })));
  return [...closedAnswers(accepted, entries, review), ...requests];
}
