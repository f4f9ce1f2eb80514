/** Files each place under its question, and counts how far the team is. */
import { hash } from 'node:crypto';
import { groupBy } from '../../src/base/group-by.ts';
import type { Settlement } from '../judge/entries/hotspots.ts';
import { pageQuestions, QUESTION_OF_KIND, type QuestionDefinition } from '../guidelines/page-questions.ts';
import { joinLines } from '../model/labelled-lines.ts';
import { lineKey } from '../model/place.ts';
import type { PageQuestion, Place, PlaceGroup, PlaceState, QuestionPlace, Review, ReviewProgress } from '../model/review.ts';
import type { ListedRow } from '../judge/sections/inventory-rows.ts';
import { moneyFirst } from './money-first.ts';
import type { FoundPlace } from './places.ts';

const STATES: Readonly<Record<Settlement['status'], PlaceState>> = {
  open: 'open',
  settled: 'settled',
  accepted: 'settled',
  confirmed: 'risk',
};

const MIN_GROUP_SIZE = 3;
const ID_LENGTH = 32;

type PlaceWithCause = FoundPlace & Partial<Pick<ListedRow, 'cause' | 'stakes'>>;
type AnsweredPlace = PlaceWithCause & { readonly answer: Settlement };

export function questionsOf(
  found: readonly PlaceWithCause[],
  settlementOf: (id: string, at: Place) => Settlement,
): readonly PageQuestion[] {
  const ordered = moneyFirst(found, ({ stakes, hotspot }) => stakes ?? hotspot?.stakes);
  const answered = ordered.map((place) => ({ ...place, answer: place.hotspot ?? settlementOf(place.id, place.at) }));
  const byQuestion = groupBy(answered, ({ kind, question }): string => question ?? QUESTION_OF_KIND[kind]);
  return Object.entries<QuestionDefinition>(pageQuestions).flatMap(([id, { guideline, question, noun, hint }]): PageQuestion | [] => {
    const places = joined(byQuestion.get(id) ?? []);
    if (places.length === 0) return hint === undefined ? [] : { id, guideline, question, places, hint };
    const open = places.filter(({ state }) => state === 'open').length;
    const groups = groupsOf(byQuestion.get(id) ?? []);
    return {
      id,
      guideline,
      question,
      places,
      ...(groups.length > 0 && { groups }),
      ...(noun && open > 0 && { summary: `${open} ${noun[open === 1 ? 0 : 1]}` }),
    };
  });
}

/** The id stands for exactly these places, so one from an older page cannot answer a place that nobody saw. */
function groupsOf(all: readonly AnsweredPlace[]): readonly PlaceGroup[] {
  const withCause = all.flatMap(({ id, cause }) => (cause ? { id, ...cause } : []));
  return [...groupBy(withCause, ({ key }) => key).values()]
    .filter(({ length }) => length >= MIN_GROUP_SIZE)
    .map((same) => {
      const places = same.map(({ id }) => id);
      return { id: hash('sha256', places.toSorted().join()).slice(0, ID_LENGTH), text: same[0].text, places };
    });
}

/**
 * A hotspot joins the row at its line, or else the hotspots of its cause or with its line and words. A worker joins another row of its
 * handler. Places share a row only as long as they have the same answer.
 */
function joined(all: readonly AnsweredPlace[]): readonly QuestionPlace[] {
  const described = groupBy(
    all.filter(({ isBare }) => !isBare),
    ({ at }) => lineKey(at),
  );
  const leaderOf = ({ id, at, text, hotspot }: AnsweredPlace): string =>
    hotspot ? (described.get(lineKey(at))?.find((other) => !other.hotspot)?.id ?? hotspot.cause ?? `${lineKey(at)} ${text}`) : id;
  const listed = all.filter(({ at, isBare }) => !isBare || !described.has(lineKey(at)));
  const byId = new Map(listed.map((place) => [place.id, place]));
  const answerKey = ({ answer }: AnsweredPlace): string => [answer.status, answer.note].join('\n');
  const hostOf = (place: AnsweredPlace): AnsweredPlace =>
    (place.listedWith ?? []).flatMap((id) => byId.get(id) ?? []).find((other) => answerKey(other) === answerKey(place)) ?? place;
  const groups = groupBy(listed, (place) => `${leaderOf(hostOf(place))}\n${answerKey(place)}`);
  return [...groups.values()].map(([{ id, kind, text, at, also, lines, answer }, ...others]) => ({
    id,
    kind,
    text,
    at,
    also: [...groupBy([at, ...also, ...others.map((other) => other.at)], lineKey).values()].slice(1).map(([first]) => first),
    lines: joinLines(
      lines,
      others.flatMap((other) => other.lines),
    ),
    state: STATES[answer.status],
    ...(others.length > 0 && { members: others.map((other) => other.id) }),
    ...(answer.note !== undefined && { note: answer.note }),
    ...(answer.reviewerRisk !== undefined && { risk: answer.reviewerRisk }),
  }));
}

export function progressOf({ pageQuestions: questions, guidelines, conclusion }: Review): ReviewProgress {
  const places = { open: 0, settled: 0, risk: 0 };
  for (const { state } of questions.flatMap((question) => question.places)) places[state] += 1;
  const rated = guidelines.filter(({ rating }) => rating && !rating.proposed).length;
  return { places, rated, finished: rated === guidelines.length && conclusion?.meeting !== undefined && !conclusion.meeting.proposed };
}
