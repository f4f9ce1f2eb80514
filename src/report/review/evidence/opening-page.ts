/** The parts of the opening page, in order, for every format. */
import type { Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import type { ListItem } from '../markup.ts';
import { isFromReviewer } from '../risks.ts';
import { actionPart } from './actions.ts';
import { agendaPart } from './agenda.ts';
import { commonMarks } from './common-marks.ts';
import { decisionParts } from './decisions.ts';
import { guidelinePart } from './guidelines.ts';
import { meetingPart } from './meeting.ts';
import { outageBlocks } from './outages.ts';
import type { PageMarkup, PagePart, PageWriter } from './page-markup.ts';
import { placeRisks, type PlacedRisks } from './place-risks.ts';
import { recommendationPart } from './recommendation.ts';
import { riskItem } from './risk-items.ts';
import { scopePart } from './scope.ts';

export interface OpeningPage {
  readonly parts: readonly PagePart[];
  /** The start of the appendix: the reviewers' other risks, and the questions that decisions displace. */
  readonly overflow: readonly PagePart[];
  /** The risks of the analysis that are stated nowhere above. */
  readonly otherFound: readonly ListItem[];
}

/** `map` is the format's drawing of the service map. Empty parts are left out. */
export function openingPage(review: Review, format: PageMarkup, map: readonly string[]): OpeningPage {
  const markup = { ...format, common: commonMarks(review) };
  const placed = placeRisks(review);
  const hasDecisions = placed.decisions.length > 0;
  const hasRatings = review.guidelines.some(({ rating }) => rating !== undefined);
  const meeting = meetingPart(review, markup);
  const recorded = placed.appendix.filter(isFromReviewer).map((risk) => riskItem(risk, markup));
  const otherFound = placed.appendix.filter((risk) => !isFromReviewer(risk)).map((risk) => riskItem(risk, markup));
  const parts = [
    recommendationPart(review, placed, markup),
    agendaPart(placed.decisions, hasRatings, markup),
    ...decisionParts(placed, markup),
    topRiskPart(placed, markup),
    ...(hasDecisions ? [] : [meeting]),
    guidelinePart(review, placed.ranked, markup),
    { id: 'services', title: 'The map, and what fails with each dependency', blocks: mapBlocks(review, map, markup) },
    actionPart(review, placed, markup),
    scopePart(review, markup),
  ];
  const overflow = [
    { id: 'reviewer-risks', title: 'More risks from reviewers', blocks: [markup.list(recorded)] },
    ...(hasDecisions ? [meeting] : []),
  ];
  return { parts: withContent(parts), overflow: withContent(overflow), otherFound };
}

function mapBlocks(review: Review, map: readonly string[], markup: PageMarkup): readonly string[] {
  const blocks = [...map, ...outageBlocks(review, markup)].filter(Boolean);
  const caveat = 'The tool traced these from the source. It misses what runs through libraries that it does not know.';
  return blocks.length > 0 ? [...blocks, markup.paragraph(markup.muted(caveat))] : [];
}

function topRiskPart({ top, appendix, decisions }: PlacedRisks, markup: PageWriter): PagePart {
  const items = top.map((risk) => riskItem(risk, markup));
  const rest = `The appendix has ${count(appendix.length, items.length + decisions.length > 0 ? 'more risk' : 'minor risk')}.`;
  return {
    id: 'risks',
    title: decisions.length > 0 ? 'Other top risks' : 'Top risks',
    blocks: [markup.list(items, true), appendix.length > 0 ? markup.paragraph(markup.link(rest, 'appendix')) : ''],
  };
}

function withContent(parts: readonly PagePart[]): readonly PagePart[] {
  return parts.map((part) => ({ ...part, blocks: part.blocks.filter(Boolean) })).filter(({ blocks }) => blocks.length > 0);
}
