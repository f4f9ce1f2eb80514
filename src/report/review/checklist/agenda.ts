/** Prints the list "Start here". */
import type { AgendaEntry, QuestionPlace, Review } from '../../../../checklist/index.ts';
import { foldedAfter, type ListItem, type Markup } from '../markup.ts';
import { spaced, withCodeSpans } from '../prose.ts';
import { extentOf, fixOf, placeItems, problemsOf, recorded, type Problem } from './problems.ts';
import type { Room } from './room.ts';

/** The number of the entry that states a problem, or 0. */
export function numberOn(agenda: readonly AgendaEntry[], problem: Problem): number {
  return agenda.findIndex((entry) => [entry, ...entry.also].some(({ id }) => id === problem.id)) + 1;
}

export function agendaItems(agenda: readonly AgendaEntry[], review: Review, room: Room, markup: Markup): readonly ListItem[] {
  const { text, strong, bold, italic, lineBreak } = markup;
  const problems = problemsOf(review);
  const places = (review.pageQuestions ?? []).flatMap((question) => question.places);
  return agenda.map((entry, index) => {
    const isJoined = ({ id }: Problem | QuestionPlace): boolean => entry.also.some((other) => other.id === id);
    const joined = [
      ...problems.filter(isJoined).map((other) => joinedProblem(other, markup)),
      ...places.filter(isJoined).map((place) => spaced(italic('Also to check:'), sentenceAt(place, markup))),
    ];
    const problem = problems.find(({ id }) => id === entry.id);
    const lead = problem
      ? [
          spaced(strong(problem.title), `${extentOf(problem)}.`, text(problem.risk.consequence), recorded(problem, markup)),
          fixOf(problem, markup),
        ]
      : [`${bold(withCodeSpans(entry.title, markup))} (to check).`, sentenceAt(entry, markup)];
    return {
      id: `start-${index + 1}`,
      content: [...lead, ...joined].join(lineBreak),
      ...(problem && foldedAfter(placeItems(problem, markup), room.placesOfFix)),
    };
  });
}

function sentenceAt({ at, text }: Pick<AgendaEntry, 'at' | 'text'>, markup: Markup): string {
  return spaced(markup.place(at), withCodeSpans(text, markup));
}

function joinedProblem(problem: Problem, markup: Markup): string {
  return spaced(
    markup.italic('With it:'),
    markup.text(`${problem.title} ${extentOf(problem)}:`),
    `${[...new Set(problem.places.map(({ at }) => markup.place(at)))].join(', ')}.`,
    recorded(problem, markup),
    fixOf(problem, markup),
  );
}
