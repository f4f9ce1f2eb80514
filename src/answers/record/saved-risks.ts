/** The risks that a chair adds, corrects or withdraws on the page, at a place or on their own. */
import { guidelineOfAddedRisk, type Citation, type Review } from '../../../checklist/index.ts';
import { InputError } from '../../base/input-error.ts';
import { explicitPlaces, formatPlace, type EntryValues } from '../index.ts';
import { citeTyped, type CodeBase } from './cited-places.ts';
import { recordedIds, type Entry } from './entries.ts';
import { currentId, riskDefaults } from './page-places.ts';
import { takesBack, type Request, type SavedAnswer } from './request.ts';
import { describeClosed, hasConfirmedOutcome } from './risk-outcome.ts';
import { coveringRiskOf } from './seen.ts';

/** A saved answer that is to be recorded. */
export interface Accepted {
  readonly answer: SavedAnswer;
  readonly entry: Entry | undefined;
  /** The chair wrote the entry, or saw it on the page. */
  readonly isKnown: boolean;
}

const WITHDRAWN = 'Withdrawn in the review meeting.';
const ADDED = 'Added in the review meeting.';

/** Completes an added risk. A location that names no code is kept as words. */
export function withLocation({ location = '', ...answer }: SavedAnswer, code: CodeBase): SavedAnswer {
  if (answer.seen.part !== 'added' || takesBack(answer)) return answer;
  const risk = { severity: 'medium', ...answer, reason: ADDED, places: [] } as const;
  try {
    if (location === '') return risk;
    const place = citeTyped(location, code);
    return { ...risk, places: [typedForm(place)] };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const advice = `To give it one, run \`fallacies answer ${answer.seen.ids[0]} --place FILE:LINE\`.`;
    const notes = [`It is recorded without a place: ${error.message.replace(/\s+/g, ' ')}. ${advice}`];
    return { ...risk, reason: `${ADDED} Its location was given as "${location}".`, notes };
  }
}

function typedForm(place: Citation): string {
  return `${formatPlace(place)} ${place.note ?? ''}`.trim();
}

/** On a recorded risk, `withdrawn` takes back only the owner and the due date. */
export function withdrawsRisk({ seen, remove, withdrawn }: SavedAnswer): boolean {
  return seen.section === 'risks' && (remove === true || (withdrawn === true && seen.part === 'added'));
}

export function isWithdrawn({ outcome, why }: EntryValues): boolean {
  return outcome === 'rejected' && why === WITHDRAWN;
}

export function hasOtherLocation({ places }: SavedAnswer, stored: EntryValues): boolean {
  return places !== undefined && places.join() !== explicitPlaces(stored.places).map(typedForm).join();
}

export function riskObstacle(answer: SavedAnswer, entry: Entry | undefined): string | undefined {
  if (entry === undefined)
    return answer.seen.part === 'added' ? undefined : 'The risk was removed. Record it again to assign or correct it.';
  return answer.seen.part === 'added' && hasConfirmedOutcome(entry.values)
    ? `The risk ${describeClosed(entry.values)}. To change it, first use \`fallacies answer ${entry.id} --reopen\`.`
    : undefined;
}

/** Takes the answers to places and risks. Removals may repeat. */
export function riskRequests(accepted: readonly Accepted[], entries: readonly Entry[], review: Review): readonly Request[] {
  const namersOf = ({ id }: Entry): readonly Entry[] =>
    entries.filter(({ values }) => [values.risk, values.duplicateOf, ...(values.risks ?? [])].includes(id));
  const idsOf = (all: readonly Entry[]): readonly string[] => all.flatMap(recordedIds).map((id) => currentId(id, review));
  const answersOn = (risk: Entry): readonly Accepted[] => accepted.filter(({ entry }) => entry?.values.risk === risk.id);
  /** Deleting it loses no text for which the page has no box, and only places rely on it. */
  const isOfPage = (risk: Entry): boolean => {
    const { reason = '', fix, ticket, outcome } = risk.values;
    const namers = namersOf(risk);
    const defaults = [...idsOf(namers).map((id) => riskDefaults(id, review)), ...answersOn(risk).map(({ answer }) => answer.seen.risk)];
    const isDefault = guidelineOfAddedRisk(risk.id) ? reason.startsWith(ADDED) : defaults.some((one) => one?.reason === reason);
    return isDefault && (fix ?? ticket ?? outcome) === undefined && namers.every(({ section }) => section === 'hotspots');
  };
  const unanswered = (risk: Entry): readonly string[] =>
    idsOf(namersOf(risk)).filter((id) => !answersOn(risk).some(({ answer }) => answer.seen.ids.includes(id)));
  const removal = (section: 'risks' | 'hotspots', id: string): Request => ({
    ids: [id],
    seen: { section, ids: [id], answers: [] },
    remove: true,
  });
  const deleted = accepted.flatMap(({ answer, entry }) => (entry && withdrawsRisk(answer) && isOfPage(entry) ? entry : []));

  /** A risk changes or goes with the answers to its places, unless something else relies on it. */
  const atPlace = (answer: SavedAnswer, risk: Entry | undefined): readonly Request[] => {
    const reopening: Request = { ids: answer.ids, seen: answer.seen, remove: true };
    const request = takesBack(answer) ? reopening : answer;
    if (risk && deleted.includes(risk)) return [answer.title === risk.values.title ? reopening : request];
    if (risk === undefined || risk.values.proposed || risk.values.outcome || unanswered(risk).length > 0) return [request];
    if (!answersOn(risk).every(({ isKnown }) => isKnown)) return [request];
    const titles = answersOn(risk).flatMap((one) => one.answer.title ?? []);
    const title = titles.find((one) => one === risk.values.title) ?? titles[0];
    if (title === undefined) return isOfPage(risk) ? [request, removal('risks', risk.id)] : [request];
    return [answer.title === title ? { ...request, corrects: risk.id } : request];
  };

  return accepted.flatMap(({ answer, entry }): readonly Request[] => {
    if (answer.seen.cited) return atPlace(answer, coveringRiskOf(entry, entries));
    const { withdrawn, remove, ...request } = answer;
    if (entry === undefined) return [request];
    if (deleted.includes(entry)) return [...unanswered(entry).map((id) => removal('hotspots', id)), removal('risks', entry.id)];
    if (withdrawsRisk(answer)) return [{ ...request, dismissed: WITHDRAWN }];
    if (withdrawn ?? remove) return [{ ...request, owner: '', due: '' }];
    // Only a confirmation replaces the places.
    return [
      { ...request, ...(hasOtherLocation(answer, entry.values) && { confirm: true }), ...(isWithdrawn(entry.values) && { reopen: true }) },
    ];
  });
}
