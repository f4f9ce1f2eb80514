/** "Start here": the top of the open work, and the places where money moves. */
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import { consequenceOf, paysWithoutKey } from '../../rules/shared/hotspots/meeting-order.ts';
import { groupBy } from '../../src/base/group-by.ts';
import { isSeedCode } from '../../src/base/seed-code.ts';
import { pageQuestions, type QuestionDefinition } from '../guidelines/page-questions.ts';
import { lineKey } from '../model/place.ts';
import type { AgendaEntry, PageProblem, Review, StartingPoint } from '../model/review.ts';
import { reaches } from '../model/severity.ts';

const MIN_ENTRIES = 3;
const MAX_PLACES = 3;
const QUESTIONS: Readonly<Partial<Record<string, QuestionDefinition>>> = pageQuestions;

type Topic = Omit<AgendaEntry, 'also'>;

interface WorkTopic extends Pick<PageProblem, 'places'> {
  readonly topic: Topic;
  readonly isSerious: boolean;
}

/** Money moves in the functions `withMoney`. A short list is filled with work that may run twice or never, the lesser work, and the `busy` functions. */
export function pageAgenda(review: Review, withMoney: readonly StartingPoint[], busy: readonly StartingPoint[]): readonly AgendaEntry[] {
  const open = openPlaces(review);
  const groups = byWorstLine(workTopics(review));
  const entries = groups.map((group) => {
    const [{ topic }, ...others] = group;
    const here = group.flatMap(({ places }) => places.filter(({ at }) => lineKey(at) === lineKey(topic.at)));
    const repeats = here.flatMap(({ repeatedBy = [] }) => repeatedBy).flatMap((id) => open.get(id) ?? []);
    return entryOf(topic, [...others.map((other) => other.topic), ...new Set(repeats)]);
  });
  const serious = groups.filter(([{ isSerious }]) => isSerious).length;
  const places = [
    ...hotspotEntries(review, open, paysWithoutKey),
    ...functionEntries(review, withMoney, open),
    ...hotspotEntries(review, open, (hotspot) => hotspot.stakes === 'money' && !paysWithoutKey(hotspot)),
  ];
  const byLine = groupBy(places, ({ at }) => lineKey(at));
  const money = [...byLine.values()]
    .map(([first, ...others]) => entryOf(first, [...first.also, ...others.flatMap((other) => [other, ...other.also])]))
    .slice(0, MAX_PLACES);
  const repeated = hotspotEntries(review, open, (hotspot) => consequenceOf(hotspot) !== undefined).filter(
    ({ at }) => !byLine.has(lineKey(at)),
  );
  const all = [...entries.toSpliced(serious, 0, ...money, ...repeated), ...functionEntries(review, busy, open)];
  return all.slice(0, Math.max(MIN_ENTRIES, serious + money.length));
}

function entryOf(topic: Topic, others: AgendaEntry['also']): AgendaEntry {
  return { ...topic, also: others.map(({ kind, id, title }) => ({ kind, id, title })) };
}

function workTopics({ openWork = [], pageProblems = [], systemRisks = [] }: Review): readonly WorkTopic[] {
  return openWork.map(({ kind, id, title, severity, at }) => {
    const risk = systemRisks.find((one) => kind === 'problem' && one.id === id);
    const text = ((risk?.coveredBy && risk.unaddressed) ?? risk)?.what ?? title;
    const places = pageProblems.find((one) => one.id === risk?.id)?.places ?? [];
    return { places, isSerious: reaches(severity, 'high'), topic: { kind, id, title, text, at } };
  });
}

/** A lesser problem joins an earlier one with the same worst line, unless it has a line of its own. */
function byWorstLine(all: readonly WorkTopic[]): readonly (readonly [WorkTopic, ...WorkTopic[]])[] {
  const groups: [WorkTopic, ...WorkTopic[]][] = [];
  for (const work of all) {
    const group = groups.find(([{ topic, places }]) => {
      const lines = new Set(places.map(({ at }) => lineKey(at)));
      return lineKey(topic.at) === lineKey(work.topic.at) && work.places.every(({ at }) => lines.has(lineKey(at)));
    });
    if (group && !work.isSerious && work.topic.kind === 'problem') group.push(work);
    else groups.push([work]);
  }
  return groups;
}

/** A finished page folds its open places, so it starts with none. */
function openPlaces({ pageQuestions: questions = [], pageHides }: Review): ReadonlyMap<string, Topic> {
  const topics = (pageHides?.openPlaces ? [] : questions).flatMap((asked) => {
    const title = QUESTIONS[asked.id]?.worry ?? asked.question;
    return asked.places.flatMap(({ id, state, text, at }) => (state === 'open' ? { kind: 'place', id, title, text, at } : []));
  });
  return new Map(topics.map((topic) => [topic.id, topic]));
}

function functionEntries(
  { pageProblems = [] }: Review,
  functions: readonly StartingPoint[],
  open: ReadonlyMap<string, Topic>,
): readonly AgendaEntry[] {
  const repeats = new Set(pageProblems.flatMap(({ places }) => places.flatMap(({ repeatedBy = [] }) => repeatedBy)));
  return functions.flatMap(({ name, facts }) => {
    const [first, ...others] = facts.filter(({ id }) => !repeats.has(id)).flatMap(({ id }) => open.get(id) ?? []);
    const where = name === undefined ? '' : ` in \`${name.replaceAll('`', '')}\``;
    return first ? entryOf({ ...first, title: first.title + where }, others) : [];
  });
}

function hotspotEntries(
  { guidelines }: Review,
  open: ReadonlyMap<string, Topic>,
  accepts: (hotspot: Hotspot) => boolean,
): readonly AgendaEntry[] {
  const topics = guidelines
    .flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots))
    .filter((hotspot) => accepts(hotspot) && !isSeedCode(hotspot.location.path, ''))
    .sort((a, b) => Number(b.source === 'keyless-payment') - Number(a.source === 'keyless-payment'))
    .flatMap(({ fingerprint }) => open.get(fingerprint) ?? []);
  return [...new Set(topics)].map((topic) => entryOf(topic, []));
}
