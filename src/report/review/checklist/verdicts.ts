/** The ten rows with which every format opens: guideline, verdict, question and rating. */
import type { Evidence, ItemReview, Review } from '../../../../checklist/index.ts';
import { VERDICT_TONES } from '../../../base/guideline-verdict.ts';
import { subjectOf } from '../heading.ts';
import { ratingText } from '../html/page/tally.ts';
import type { Markup } from '../markup.ts';
import { capitalised } from '../phrases.ts';
import type { Glance } from './work.ts';

export const VERDICT_COLUMNS: readonly string[] = ['Guideline', 'Verdict', 'Ask the team', 'Rating'];
export const VERDICT_LEGEND = '"Not decided" is no pass, and what was not seen may still exist. A hotspot is code for a person to judge.';

export function checklistTitle(review: Review): string {
  return `Design review checklist (Part 2.7): ${subjectOf(review)}`;
}

/** `Fails: Remote calls lack a timeout (high)` */
export function verdictCell({ verdict, reason }: Glance, markup: Markup): string {
  return `${markup.verdict(capitalised(verdict), VERDICT_TONES[verdict])}: ${markup.text(reason)}`;
}

export function verdictTable(glances: readonly Glance[], markup: Markup): string {
  const rows = glances.map((glance) => {
    const { number, title, question, rating, conflicts } = glance;
    return {
      cells: [`${number}. ${markup.text(title)}`, verdictCell(glance, markup), markup.text(question), ratingText(rating, conflicts)],
    };
  });
  return markup.table(VERDICT_COLUMNS, rows);
}

/** In the words of a guideline's verdict. Only a person can say that an item does not apply. */
export function itemVerdict(item: ItemReview, { answers = [], guidelines, systemRisks }: Review, { verdict }: Markup): string {
  const isPractice = ({ risk }: Evidence): boolean => systemRisks.some(({ id, practice }) => id === risk && practice);
  const standing = guidelines.find(({ items }) => items.includes(item))?.standing;
  switch (item.verdict) {
    case 'fail':
      if (item.evidence.every((site) => site.verdict !== 'breaks' || isPractice(site))) return verdict('not seen', 'partial');
      // A comment that names no owner is a question for the meeting, and no problem.
      return standing?.verdict === 'fails' ? verdict('fails', 'fail') : verdict('to judge', 'review');
    case 'partial':
    case 'review':
      return item.hotspots?.some(({ status }) => status === 'open') ? verdict('to judge', 'review') : 'unknown';
    case 'accepted':
      return verdict('accepted', 'accepted');
    case 'pass':
      return verdict('holds', 'pass');
    case 'n/a':
      return answers.some((answer) => answer.item === item.id && answer.status === 'applied') ? 'does not apply' : 'nothing to check';
  }
}
