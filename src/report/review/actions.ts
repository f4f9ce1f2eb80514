/** The work that a review calls for, with its owners and dates. */
import type { Action, Review } from '../../../checklist/index.ts';
import type { Markup, Row } from './markup.ts';
import { topRisks } from './opening-page.ts';
import { asSentence, oneLine } from './phrases.ts';
import { isFromReviewer } from './risks.ts';

/** The table of actions, then the top risks that nobody has taken on. */
export function actionBlocks(review: Review, markup: Markup): readonly string[] {
  const { code, paragraph, table } = markup;
  const { actions = [] } = review;
  const rows = actions.map((action) => actionRow(action, markup));
  const recorded = table(['Action', 'Where', 'Owner', 'Due'], rows) || paragraph('No action is recorded.');
  const unassigned = topRisks(review).filter((risk) => !isFromReviewer(risk) && !actions.some(({ id }) => id === risk.id));
  if (unassigned.length === 0) return [recorded];
  const ids = unassigned.map(({ id }) => code(id)).join(', ');
  return [recorded, paragraph(`Top risks without an action: ${ids}. To add one: ${code('fallacies answer ID --owner NAME --due DATE')}`)];
}

export function actionRow({ id, what, fix, at, owner, due, overdue, stale }: Action, { text, code, strong, place }: Markup): Row {
  const headline = strong(`${stale ? '[recheck] ' : ''}${asSentence(what)}`);
  return {
    cells: [
      fix === undefined ? headline : `${headline}<br>${text(oneLine(fix))}`,
      `${place(at)}<br>id ${code(id)}`,
      text(oneLine(owner ?? 'no owner')),
      text(due ?? 'no date') + (overdue ? `<br>${strong('overdue')}` : ''),
    ],
  };
}
