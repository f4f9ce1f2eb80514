/** The recommendations, decisions and ratings of the merged page. Each section is left out if it is empty. */
import type { MergedDecision, MergedReview, Provenance } from '../../../../checklist/index.ts';
import { authorOf, ownerCell, teamDecision } from '../assignment.ts';
import type { Markup, Row, Section } from '../markup.ts';
import { oneLine } from '../phrases.ts';
import { subjectsCell, type MarkupFor } from './subjects.ts';

export function recommendationSections({ recommendations }: MergedReview, markup: Markup, markupFor: MarkupFor): readonly Section[] {
  const rows = recommendations.map((one) => ({
    cells: [subjectsCell(one, markup), lines(markup.text(marked(one.text, one)), ...sources(one, markupFor(one.repository)))],
  }));
  return tableSection('recommendations', 'Recommendations', ['Service', 'Recommendation'], rows, markup);
}

export function decisionSections({ decisions }: MergedReview, markup: Markup, markupFor: MarkupFor): readonly Section[] {
  const { text, strong } = markup;
  const rows = decisions.map((one) => ({
    cells: [
      subjectsCell(one, markup),
      decisionCell(one, markupFor(one.repository)),
      teamDecision(one) === undefined ? 'open' : lines(text(oneLine(one.decided ?? '')), text(one.decidedOn ?? '')),
      ownerCell(one, 'no owner', markup),
      lines(text(one.due ?? 'no date'), one.overdue ? strong('overdue') : ''),
    ],
  }));
  return tableSection('merged-decisions', 'Decisions', ['Service', 'Decision', 'Decided', 'Owner', 'Due'], rows, markup);
}

function decisionCell(decision: MergedDecision, markup: Markup): string {
  const { id, question, risks, proposal, alternative, caution, ask, doneWhen } = decision;
  return lines(
    markup.strong(marked(question, decision)),
    labelled('Risks', risks.join(', '), markup),
    labelled('Proposal', proposal, markup),
    labelled('Alternative', alternative, markup),
    labelled('Caution', caution, markup),
    labelled('Ask the room', ask, markup),
    labelled('Done when', doneWhen, markup),
    ...sources(decision, markup),
    labelled('Id', id, markup),
  );
}

export function ratingSections({ ratings }: MergedReview, markup: Markup, markupFor: MarkupFor): readonly Section[] {
  const { text, strong } = markup;
  const rows = ratings.map((one) => ({
    cells: [
      text(`G${one.guideline} ${one.title}`),
      subjectsCell(one, markup),
      strong(marked(one.rating, one)),
      lines(text(oneLine(one.why ?? '')), labelled('Next', one.next, markup), ...sources(one, markupFor(one.repository))),
    ],
  }));
  return tableSection('ratings', "Reviewers' ratings", ['Guideline', 'Service', 'Rating', 'Reason'], rows, markup);
}

function tableSection(id: string, title: string, head: readonly string[], rows: readonly Row[], { table }: Markup): readonly Section[] {
  return rows.length === 0 ? [] : [{ id, title, blocks: [table(head, rows)] }];
}

/** Plain text. */
function marked(words: string, { proposed, stale }: Provenance): string {
  return `${proposed ? '[proposed] ' : ''}${stale ? '[recheck] ' : ''}${oneLine(words)}`;
}

/** One line for each cited place, then one for the author. */
function sources(entry: Provenance, { text, place }: Markup): readonly string[] {
  const { citations, by, on } = entry;
  const cited = citations.map((one) => (one.note === undefined ? place(one) : `${place(one)} ${text(oneLine(one.note))}`));
  return by === undefined ? cited : [...cited, text(oneLine(`By ${authorOf(entry)}${on === undefined ? '' : ` on ${on}`}.`))];
}

function labelled(label: string, words: string | undefined, { text }: Markup): string {
  return words ? `${label}: ${text(oneLine(words))}` : '';
}

function lines(...parts: readonly string[]): string {
  return parts.filter(Boolean).join('<br>');
}
