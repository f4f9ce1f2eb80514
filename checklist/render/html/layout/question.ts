/** The card of a question, with the places at which the meeting answers it. */
import type { LabelledLine, PageQuestion, QuestionPlace, Review } from '../../../model/review.ts';
import { count } from '../../../../src/report/markdown-text.ts';
import { answerOf, arranged, groupLocations, isOpen, newsAt, type OpenGroup } from '../../text-page/questions.ts';
import { sinceBadge } from '../../outcome.ts';
import { badge } from '../components.ts';
import { h, trusted, type Child, type Html } from '../h.ts';
import type { AskedPlace, PageContext } from './context.ts';
import { answerable, citedCode, firstRows, record } from './parts.ts';
import { leftOutText } from './tally.ts';

const VISIBLE_PLACES = 5;

export function questionCard(question: PageQuestion, context: PageContext): Html {
  const { review, repeated, words } = context;
  const { places, hint } = question;
  const own = places.filter(({ id }) => !repeated.has(id));
  const { rows, visible, title } = arranged({ ...question, places: own }, review, review.pageHides?.openPlaces ? 0 : VISIBLE_PLACES);
  const items = rows.map((row) => ('open' in row ? groupItem(row, context) : placeItem({ place: row, question }, context)));
  const folded = rows.slice(visible);
  const hosts = new Map(places.toReversed().map(({ id }) => [repeated.get(id), id]));
  const pointers = [...hosts].map(
    ([problem, id]) => problem && h('p', {}, 'See also ', h('a', { href: `#place-${id}` }, problem.title), '.'),
  );
  const kind = places.length > 0 ? badge(count(places.length, 'hotspot'), 'review') : badge('Discuss', 'none');
  return h(
    'article',
    { class: 'card question', 'data-question': question.id },
    h('header', {}, h('h3', {}, kind, ' ', question.question), hint && h('p', {}, words(hint)), pointers),
    firstRows(items, visible, title),
    folded.length > 0 && h('p', { class: 'left-out' }, leftOutText(folded.filter((row) => !('open' in row) && isOpen(row)).length)),
  );
}

function groupItem({ id, text, open }: OpenGroup, { form, markup, words }: PageContext): Html {
  const sentence = `${count(open.length, 'hotspot')} ${text}`;
  const locations = h('div', { class: 'cited' }, trusted(groupLocations(open, markup)));
  return h('div', { class: 'item group' }, answerable(h('p', {}, words(sentence)), form.group(id, sentence, open), locations));
}

export function placeItem({ place, question }: AskedPlace, context: PageContext): Html {
  const { review, markup, form, words, repeated } = context;
  const { id, state, text } = place;
  const news = newsAt(place, review);
  const sentence = h(
    'p',
    {},
    repeated.has(id) && [h('strong', {}, question.question), ' '],
    words(text),
    news && [' ', trusted(sinceBadge(news, markup))],
  );
  const cited = { ...place, ...(place.lines && { lines: [...place.lines, ...changedLines(place, review)] }) };
  const body = [citedCode(cited, context, callersFold(place, context)), record(answerOf(place, review, markup))];
  return h(
    'div',
    {
      id: `place-${id}`,
      class: 'item place',
      'data-of': `place ${id}`,
      'data-state': state,
      'data-under': question.id,
      'data-risk': place.risk,
    },
    answerable(sentence, form.place(place, question.guideline), body),
  );
}

function changedLines({ id }: QuestionPlace, { hotspotAnswers = [] }: Review): readonly LabelledLine[] {
  const { citations = [] } = hotspotAnswers.find(({ fingerprint, also = [] }) => [fingerprint, ...also].includes(id)) ?? {};
  return citations
    .filter(({ status, lost, hotspot = id }) => status === 'stale' && !lost && hotspot === id)
    .map(({ path, line }) => ({ path, line, label: 'this function changed since the answer' }));
}

function callersFold({ callers, moreCallers }: QuestionPlace, { code }: PageContext): Child {
  if (callers === undefined) return undefined;
  if (callers.length === 0) return h('p', { class: 'called-by' }, 'No call of this function was found. Check that anything runs it.');
  const shown = code.show(callers);
  const title = moreCallers ? `${callers.length} of ${callers.length + moreCallers} callers` : count(callers.length, 'caller');
  return shown && h('details', { class: 'called-by' }, h('summary', {}, title), shown);
}
