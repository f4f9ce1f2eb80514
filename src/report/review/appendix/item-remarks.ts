/** What reviewers recorded about an item and its verdict does not rest on. */
import type { ItemReview, Review, ReviewedAnswer, ReviewedHotspotAnswer, ReviewerRisk } from '../../../../checklist/index.ts';
import type { ListItem, Markup } from '../markup.ts';
import { asSentence, printedId } from '../phrases.ts';
import { prose, titleOf } from '../prose.ts';
import { marksOf } from '../risks.ts';

export function draftRisksOf({ id }: ItemReview, { reviewerRisks = [] }: Review): readonly ReviewerRisk[] {
  return reviewerRisks.filter(({ proposed, items }) => proposed === true && items.includes(id));
}

/** `Answered yes by Ada: The mesh exports them.` */
export function answerSentence({ answer, by, why }: Pick<ReviewedAnswer, 'answer' | 'by' | 'why'>): string {
  const who = (answer === 'accepted' ? 'Accepted' : `Answered ${answer}`) + (by === undefined ? '' : ` by ${by}`);
  return asSentence(why === undefined ? who : `${who}: ${why}`);
}

/** The item's draft and stale risks by title, then its answers that are not applied. */
export function itemRemarks(item: ItemReview, review: Review, markup: Markup): readonly ListItem[] {
  const { code, strong, place } = markup;
  const { answers = [], hotspotAnswers = [], reviewerRisks = [] } = review;
  const marks = (entry: Pick<ReviewerRisk, 'proposed' | 'stale'>): readonly string[] => marksOf(entry).map((mark) => strong(`[${mark}]`));
  const risks = reviewerRisks.filter((risk) => risk.origin === 'risk' && risk.items.includes(item.id) && marksOf(risk).length > 0);
  const remark = (given: ReviewedAnswer | ReviewedHotspotAnswer, subject: readonly string[]): readonly string[] => [
    ...marks(given),
    prose(answerSentence(given), given, markup),
    ...subject,
    ...(given.problem === undefined || marksOf(given).length > 0 ? [] : [strong(given.problem)]),
  ];
  const ofHotspot = (given: ReviewedHotspotAnswer): readonly (readonly string[])[] => {
    const ids = [given.fingerprint, ...(given.also ?? [])];
    const hotspot = item.hotspots?.find(({ fingerprint }) => ids.some((id) => fingerprint.startsWith(id)));
    if (hotspot === undefined || given.status === 'applied') return [];
    const { path, start } = hotspot.location;
    return [remark(given, [place({ path, line: start.line }), `(id ${code(printedId(given.fingerprint))})`])];
  };
  return [
    ...risks.map((risk) => [...marks(risk), `Risk ${code(risk.id)}:`, titleOf(risk, markup)]),
    ...answers
      .filter((given) => given.item === item.id && given.status !== 'applied')
      .map((given) => remark(given, (given.citations ?? []).slice(0, 1).map(place))),
    ...hotspotAnswers.flatMap(ofHotspot),
  ].map((parts) => ({ content: parts.join(' ') }));
}
