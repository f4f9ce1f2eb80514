/** The one list with which the page starts. */
import { isSeedCode } from '../../src/base/seed-code.ts';
import { pageQuestions, type QuestionDefinition } from '../guidelines/page-questions.ts';
import { lineKey } from '../model/place.ts';
import type { AgendaEntry, PageProblem, Review, StartingPoint, SystemRisk } from '../model/review.ts';
import { reaches } from '../model/severity.ts';

const MAX_ENTRIES = 6;
const MAX_PLACES = 2;
const QUESTIONS: Readonly<Partial<Record<string, QuestionDefinition>>> = pageQuestions;

type Topic = Omit<AgendaEntry, 'also'>;

interface OpenProblem extends Pick<PageProblem, 'places'>, Pick<SystemRisk, 'severity'> {
  readonly topic: Topic;
}

/** Critical and high problems, then places, then lesser problems. In `functions`, money moves or several facts meet. */
export function pageAgenda(review: Review, functions: readonly StartingPoint[]): readonly AgendaEntry[] {
  const [problems, open] = [openProblems(review), openPlaces(review)];
  const groups = byWorstLine(problems);
  const entries = groups.map((group) => {
    const [{ topic }, ...others] = group;
    const here = group.flatMap(({ places }) => places.filter(({ at }) => lineKey(at) === lineKey(topic.at)));
    const repeats = here.flatMap(({ repeatedBy = [] }) => repeatedBy).flatMap((id) => open.get(id) ?? []);
    return entryOf(topic, [...others.map((other) => other.topic), ...new Set(repeats)]);
  });
  const serious = groups.filter(([{ severity }]) => reaches(severity, 'high')).length;
  return entries.toSpliced(serious, 0, ...placeEntries(review, functions, open)).slice(0, MAX_ENTRIES);
}

function entryOf(topic: Topic, others: readonly Topic[]): AgendaEntry {
  return { ...topic, also: others.map(({ kind, id, title }) => ({ kind, id, title })) };
}

/** Each at the worst place that no reviewer's risk covers. */
function openProblems({ pageProblems = [], systemRisks = [] }: Review): readonly OpenProblem[] {
  return pageProblems.flatMap(({ id, places }) => {
    const risk = systemRisks.find((one) => one.id === id);
    if (risk === undefined || (risk.coveredBy && risk.unaddressed === null)) return [];
    const { what, at } = (risk.coveredBy && risk.unaddressed) ?? risk;
    return { places, severity: risk.severity, topic: { kind: 'problem', id, title: risk.title ?? what, text: what, at } };
  });
}

/** A problem joins an earlier one with the same worst line, unless it has a line of its own. */
function byWorstLine(problems: readonly OpenProblem[]): readonly (readonly [OpenProblem, ...OpenProblem[]])[] {
  const groups: [OpenProblem, ...OpenProblem[]][] = [];
  for (const problem of problems) {
    const group = groups.find(([{ topic, places }]) => {
      const lines = new Set(places.map(({ at }) => lineKey(at)));
      return lineKey(topic.at) === lineKey(problem.topic.at) && problem.places.every(({ at }) => lines.has(lineKey(at)));
    });
    if (group) group.push(problem);
    else groups.push([problem]);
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

function placeEntries(
  { pageProblems = [], guidelines }: Review,
  functions: readonly StartingPoint[],
  open: ReadonlyMap<string, Topic>,
): readonly AgendaEntry[] {
  const repeats = new Set(pageProblems.flatMap(({ places }) => places.flatMap(({ repeatedBy = [] }) => repeatedBy)));
  const inFunctions = functions.flatMap(({ name, facts }) => {
    const [first, ...others] = facts.filter(({ id }) => !repeats.has(id)).flatMap(({ id }) => open.get(id) ?? []);
    const where = name === undefined ? '' : ` in \`${name.replaceAll('`', '')}\``;
    return first ? entryOf({ ...first, title: first.title + where }, others) : [];
  });
  const withMoney = guidelines
    .flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots))
    .filter(({ stakes, location }) => stakes === 'money' && !isSeedCode(location.path, ''))
    .flatMap(({ fingerprint }) => open.get(fingerprint) ?? []);
  return [...inFunctions, ...[...new Set(withMoney)].map((topic) => entryOf(topic, []))].slice(0, MAX_PLACES);
}
