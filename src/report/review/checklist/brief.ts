/** The checklist page in about two screens: its summary, its fixes, the map, and the questions that have places. */
import type { Review } from '../../../../checklist/index.ts';
import { foldedAfter, withContent, type ListItem, type Markup, type Page } from '../markup.ts';
import { pageWithin } from './page.ts';
import { questionItem, questionsOf } from './questions.ts';
import { TIGHTEST } from './room.ts';

const KEPT_SECTIONS = ['opening', 'summary', 'changes', 'fixes'];
const ROOM = { ...TIGHTEST, problemsInSummary: 3 };
const VISIBLE_PLACES = 2;
const CLOSING =
  'Static analysis misses most lock, clock and idempotency bugs. --format summary prints the whole page, and -o review.html adds the code.';

export function briefPage(review: Review, markup: Markup, map: readonly string[]): Page {
  const page = pageWithin(ROOM, review, markup, map);
  const questions = questionsOf(review)
    .filter(({ leads }) => leads.length > 0)
    .map((question): ListItem => {
      const { content, children = [], folded } = questionItem(question, ROOM, markup);
      return { content, ...foldedAfter([...children, ...(folded?.items ?? [])], VISIBLE_PLACES) };
    });
  return {
    ...page,
    sections: withContent([
      ...page.sections.filter(({ id }) => KEPT_SECTIONS.includes(id)),
      { id: 'services', title: 'Dependencies', blocks: map },
      { id: 'places', title: 'Places to check', blocks: [markup.list(questions)] },
      { id: 'closing', title: '', blocks: [markup.paragraph(markup.muted(CLOSING))] },
    ]),
  };
}
