/** The opening page of the evidence, for every format. */
import type { RankedRisk, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { actionTable } from '../actions.ts';
import { bylineOf, subjectOf } from '../heading.ts';
import { withContent, type ListItem, type Markup, type Page, type Section } from '../markup.ts';
import { riskItem } from '../risk-items.ts';
import { isFromReviewer, isProposedFixed, isSerious, risksByRank } from '../risks.ts';
import { summaryPart } from './counts.ts';
import { guidelinePart } from './guidelines.ts';
import { outageBlocks } from './outages.ts';
import { meetingPart } from './questions.ts';
import { scopePart } from './scope.ts';

interface OpeningPage extends Page {
  /** The start of the appendix: the reviewers' other risks. */
  readonly overflow: readonly Section[];
  /** The risks of the analysis that are stated nowhere above. */
  readonly otherFound: readonly ListItem[];
}

/** `map` is the format's drawing of the service map. */
export function openingPage(review: Review, markup: Markup, map: readonly string[]): OpeningPage {
  const { list, link, paragraph } = markup;
  const items = (risks: readonly RankedRisk[]): readonly ListItem[] => risks.map((risk) => riskItem(risk, markup));
  const ranked = risksByRank(review);
  const top = ranked.filter(mustLead);
  const rest = ranked.filter((risk) => !mustLead(risk));
  const more = link(`The appendix has ${count(rest.length, top.length > 0 ? 'more risk' : 'minor risk')}.`, 'appendix');
  return {
    title: `Design review: ${subjectOf(review)}`,
    byline: bylineOf(review),
    sections: withContent([
      summaryPart(review, ranked, markup),
      { id: 'risks', title: 'Top risks', blocks: [list(items(top), true), rest.length > 0 ? paragraph(more) : ''] },
      meetingPart(review, markup),
      guidelinePart(review, ranked, markup),
      { id: 'services', title: 'The map, and what reaches each dependency', blocks: mapBlocks(review, map, markup) },
      { id: 'actions', title: 'Actions', blocks: [actionTable(review, markup)] },
      scopePart(review, markup),
    ]),
    overflow: withContent([
      { id: 'reviewer-risks', title: 'More risks from reviewers', blocks: [list(items(rest.filter(isFromReviewer)))] },
    ]),
    otherFound: items(rest.filter((risk) => !isFromReviewer(risk))),
  };
}

/** The reviewers' risks can fill the five ranks of `firstPage`, which must not hide a critical finding. */
function mustLead(risk: RankedRisk): boolean {
  if (isProposedFixed(risk)) return false;
  return risk.firstPage === true || (isFromReviewer(risk) ? isSerious(risk) : risk.severity === 'critical');
}

function mapBlocks(review: Review, map: readonly string[], markup: Markup): readonly string[] {
  const blocks = [...map, ...outageBlocks(review, markup)].filter(Boolean);
  const caveat = 'The tool traced these from the source. It misses what runs through libraries that it does not know.';
  const packages = [...new Set(review.blindSpots?.flatMap((spot) => spot.package ?? []))];
  const unfollowed = packages.length > 0 ? ` Not followed: ${packages.map(markup.code).join(', ')}.` : '';
  return blocks.length + packages.length > 0 ? [...blocks, markup.paragraph(markup.muted(caveat + unfollowed))] : [];
}
