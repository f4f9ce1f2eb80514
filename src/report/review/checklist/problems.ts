/** The problems that the rules found: one for each kind of risk, in the words of its findings. */
import type { Evidence, Review, SystemRisk } from '../../../../checklist/index.ts';
import { adviceOf } from '../../../base/advice.ts';
import { count } from '../../markdown-text.ts';
import { assignmentLine } from '../assignment.ts';
import { foldedAfter, type ListItem, type Markup } from '../markup.ts';
import { SEVERITIES } from '../phrases.ts';
import { spaced, withCodeSpans } from '../prose.ts';
import { remarksOn, riskMarks } from '../risk-items.ts';
import type { Room } from './room.ts';

const MAX_FIXES = 5;
const MAX_EXCERPTS = 25;

export interface Problem {
  readonly risk: SystemRisk;
  readonly title: string;
  /** The number of the guideline that lists it. */
  readonly guideline: number;
  /** The most harmful first. */
  readonly places: readonly Evidence[];
  /** The number of the fix that states it, if one does. Problems with the same worst line, and no line of their own, share a fix. */
  readonly fix?: number;
}

export const lineKey = ({ path, line }: Pick<Evidence, 'path' | 'line'>): string => `${path}:${line}`;

/** By severity, then by harm. */
export function problemsOf({ systemRisks = [], guidelines }: Review): readonly Problem[] {
  const failing = guidelines.flatMap(({ items }) =>
    items.flatMap(({ evidence }) => evidence.filter(({ verdict }) => verdict === 'breaks')),
  );
  const fixed: (readonly string[])[] = [];
  return systemRisks
    .filter(({ practice }) => !practice)
    .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) || (a.rank ?? 0) - (b.rank ?? 0))
    .map((risk) => {
      const places = placesOf(risk, failing);
      let index = fixed.findIndex((lines) => lines[0] === lineKey(risk.at) && places.every((place) => lines.includes(lineKey(place))));
      if (index < 0 && fixed.length < MAX_FIXES && risk.severity !== 'low') index = fixed.push(places.map(lineKey)) - 1;
      const guideline = Number.parseInt(risk.items.at(-1) ?? '', 10);
      return { risk, title: risk.title ?? risk.what.replace(/\.$/, ''), guideline, places, ...(index >= 0 && { fix: index + 1 }) };
    });
}

/** A place that fails several items counts once. */
function placesOf({ id, at, also }: SystemRisk, failing: readonly Evidence[]): readonly Evidence[] {
  const own = new Map(failing.filter(({ risk }) => risk === id).map((place) => [`${lineKey(place)} ${place.note}`, place]));
  const order = [at, ...also].map(lineKey);
  const rank = (place: Evidence): number => (order.includes(lineKey(place)) ? order.indexOf(lineKey(place)) : order.length);
  return [...own.values()].sort((a, b) => rank(a) - rank(b));
}

/** `(high, 3 places)` */
export function extentOf({ risk }: Problem): string {
  return `(${risk.severity}, ${count(risk.count, 'place')})`;
}

/** The first problem of each fix. */
export function fixesOf(problems: readonly Problem[]): readonly Problem[] {
  return problems.filter((problem) => problem.fix !== undefined && problems.find(({ fix }) => fix === problem.fix) === problem);
}

/** An entry of "Fix first", with the other problems at its lines. */
export function fixItem(problem: Problem, problems: readonly Problem[], review: Review, room: Room, markup: Markup): ListItem {
  const { text, strong, italic, lineBreak } = markup;
  const joined = problems
    .filter((other) => other.fix === problem.fix && other !== problem)
    .map((other) =>
      spaced(
        italic('With it:'),
        text(`${other.title} ${extentOf(other)}:`),
        `${other.places.map(markup.place).join(', ')}.`,
        recorded(other, markup),
        fixOf(other, markup),
      ),
    );
  const headline = spaced(strong(problem.title), `${extentOf(problem)}.`, text(problem.risk.consequence), recorded(problem, markup));
  return {
    id: `fix-${problem.fix ?? ''}`,
    content: [headline, fixOf(problem, markup), ...joined].join(lineBreak),
    ...foldedAfter(placeItems(problem, review, markup), room.placesOfFix),
  };
}

/** A problem under its guideline: a pointer to its fix, or else its worst place. */
export function problemItem(problem: Problem, review: Review, room: Room, markup: Markup): ListItem {
  const { strong, link, cross } = markup;
  const { title, fix, risk } = problem;
  if (fix !== undefined) return { content: spaced(cross, strong(`${title}.`), link(`See fix ${fix}.`, `fix-${fix}`)) };
  const headline = spaced(cross, strong(title), `${extentOf(problem)}.`, recorded(problem, markup));
  const [advice, places] = [fixOf(problem, markup), placeItems(problem, review, markup)];
  if (room.stated.includes(risk.severity)) return { content: spaced(headline, advice), ...foldedAfter(places, 1) };
  return { content: spaced(headline, markup.place(risk.at)), folded: { title: 'Details', items: [{ content: advice }, ...places] } };
}

function recorded({ risk }: Problem, markup: Markup): string {
  const cover = risk.coveredBy && markup.text(`Covered by ${risk.coveredBy.join(', ')}.`);
  return spaced(riskMarks(risk, markup), cover, assignmentLine(risk, markup), remarksOn(risk, markup));
}

/** That of the worst place, which is named if other places need another. */
function fixOf({ risk, places }: Problem, markup: Markup): string {
  const { fix, rule, at } = risk;
  const label = new Set(places.map(adviceOf)).size > 1 ? `Fix at ${markup.place(at)}:` : 'Fix:';
  return spaced(markup.italic(label), withCodeSpans(fix, markup), rule && markup.explanation(rule));
}

function placeItems({ places }: Problem, { findings }: Review, markup: Markup): readonly ListItem[] {
  const ignored = new Set(findings.flatMap(({ suppression, fingerprint }) => (suppression ? fingerprint : [])));
  const rows = places.map((place, index) => {
    const mark = ignored.has(place.fingerprint ?? '') && markup.badge('ignored in the code, not accepted', 'review');
    const words = spaced(place.path !== '.' && markup.place(place), withCodeSpans(place.what ?? place.note, markup), mark);
    return words + (index < MAX_EXCERPTS ? markup.excerpt(place) : '');
  });
  return [...new Set(rows)].map((content) => ({ content }));
}
