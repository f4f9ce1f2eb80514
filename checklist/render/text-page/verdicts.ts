/** The ten rows with which every format opens: the verdict, what speaks against it, and what is in place. */
import type { Evidence, ItemReview, Review } from '../../model/review.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import { VERDICTS, type VerdictLabel } from '../../model/guideline-verdict.ts';
import { subjectOf } from '../heading.ts';
import { ratingNote } from '../html/layout/tally.ts';
import type { Markup } from '../markup.ts';
import { capitalised } from '../phrases.ts';
import { spaced } from '../prose.ts';
import type { Glance } from './work.ts';

export const VERDICT_COLUMNS: readonly string[] = ['Guideline', 'Verdict', 'Against', 'In place'];
export const VERDICT_LEGEND =
  'The rules check only a part of each guideline, and what was not seen may still exist. A hotspot is code for a person to judge.';

const LIST = new Intl.ListFormat('en-GB');

export function checklistTitle(review: Review): string {
  return `Design review checklist (Part 2.7): ${subjectOf(review)}`;
}

/** A row in plain text. Any part may be empty. */
export interface RowTexts {
  /** Follows the verdict: `(by Ada)`. */
  readonly rated: string;
  readonly against: string;
  readonly inPlace: string;
  /** Only a row with nothing else to say asks its question. */
  readonly ask: string;
}

export function rowTexts({ verdict, label, reason, against = '', inPlace = [], question, rating, ratedBy, conflicts }: Glance): RowTexts {
  const credits = [...groupBy(inPlace, ({ where }) => where)].map(
    ([where, same]) => `${LIST.format(same.map(({ name }) => name))} ${where}`,
  );
  const inFavour = [...credits, ...(verdict === 'holds' ? [reason] : [])].join('; ');
  const isSilent = against === '' && inFavour === '' && ratedBy === undefined;
  const note = ratingNote(label, rating, ratedBy, conflicts);
  return {
    rated: note && `(${note})`,
    against,
    inPlace: inFavour,
    ask: isSilent && question !== '' ? `Ask: ${question}` : '',
  };
}

function labelCell(glance: Glance, markup: Markup): string {
  return spaced(markup.verdict(glance.label, VERDICTS[glance.label].tone), markup.text(rowTexts(glance).rated));
}

/** Only faults and hotspots continue their verdict. Everything else has a lead of its own: `Has gaps. Not seen: …`. */
function afterVerdict(label: VerdictLabel, against: string): string {
  return against && `${label === 'Fails' || label === 'To judge' ? ':' : '.'} ${against}`;
}

/** The row in one cell: `Fails: No timeout on Redis. In place: timeouts on Stripe` */
export function verdictCell(glance: Glance, markup: Markup): string {
  const { against, inPlace } = rowTexts(glance);
  const said = [afterVerdict(glance.label, against), inPlace && `. In place: ${inPlace}`].join('');
  return labelCell(glance, markup) + markup.text(said);
}

export function verdictTable(glances: readonly Glance[], markup: Markup): string {
  const rows = glances.map((glance) => {
    const { against, inPlace, ask } = rowTexts(glance);
    const texts = [against || ask, capitalised(inPlace)].map(markup.text);
    return { cells: [`${glance.number}. ${markup.text(glance.title)}`, labelCell(glance, markup), ...texts] };
  });
  return markup.table(VERDICT_COLUMNS, rows);
}

/** In the words of a guideline's verdict. Only a person can say that an item does not apply. */
export function itemVerdict(item: ItemReview, { answers = [], guidelines, systemRisks }: Review, { verdict }: Markup): string {
  const isPractice = ({ risk }: Evidence): boolean => systemRisks.some(({ id, practice }) => id === risk && practice);
  const isMinor = ({ risk, severity, reviewerRisk }: Evidence): boolean =>
    risk !== undefined && severity === 'low' && reviewerRisk === undefined;
  const broken = item.evidence.filter((site) => site.verdict === 'breaks');
  const standing = guidelines.find(({ items }) => items.includes(item))?.standing;
  switch (item.verdict) {
    case 'fail':
      if (broken.every(isPractice)) return verdict('not seen', 'partial');
      if (broken.every((site) => isPractice(site) || isMinor(site))) return verdict('has gaps', 'partial');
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
