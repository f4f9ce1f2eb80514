/** The groups into which every format sorts the items of a guideline. */
import type { ItemReview, ItemVerdict, Review } from '../../../../checklist/index.ts';
import type { ListItem, Markup } from '../markup.ts';
import { draftRisksOf } from './item-remarks.ts';

const PROBLEMS = 'Problems';

/** In the order of the report. */
const GROUP_OF: Readonly<Record<ItemVerdict, string>> = {
  fail: PROBLEMS,
  accepted: 'Accepted or dismissed',
  pass: 'Checked, nothing found',
  partial: 'Questions',
  review: 'Questions',
  'n/a': 'Not seen, or not applicable',
};

/** A label and a list for each group that has items. An item with a draft risk is a problem, whatever its verdict. */
export function groupBlocks(
  items: readonly ItemReview[],
  review: Review,
  { paragraph, strong, list }: Markup,
  describe: (group: readonly ItemReview[]) => readonly ListItem[],
): readonly string[] {
  const groupOf = (item: ItemReview): string => (draftRisksOf(item, review).length > 0 ? PROBLEMS : GROUP_OF[item.verdict]);
  return [...new Set(Object.values(GROUP_OF))].flatMap((label) => {
    const group = items.filter((item) => groupOf(item) === label);
    return group.length === 0 ? [] : [paragraph(strong(label)), list(describe(group))];
  });
}

/** The verdict, or the word that replaces a disputed one. Only a person can say that an item does not apply. */
export function verdictLabel(
  { verdict, disputedBy, because }: Pick<ItemReview, 'verdict' | 'disputedBy' | 'because'>,
  markup: Markup,
): string {
  if (disputedBy !== undefined) return markup.strong(`Disputed ${verdict}:`);
  return verdict === 'n/a' && /^No .+ was seen\./.test(because) ? markup.badge('not seen', verdict) : markup.verdict(verdict);
}

/** `G7 Safety over false progress (1 disputed)` */
export function guidelineTitle({ number, title, items }: Review['guidelines'][number]): string {
  const disputed = items.filter(({ disputedBy }) => disputedBy !== undefined).length;
  return `G${number} ${title}${disputed > 0 ? ` (${disputed} disputed)` : ''}`;
}
