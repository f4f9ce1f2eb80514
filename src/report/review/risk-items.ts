/** A risk's anchor and marks, and a reviewer's risk in full. */
import type { RankedRisk, ReviewerRisk } from '../../../checklist/index.ts';
import { assignmentLine, authorOf } from './assignment.ts';
import type { ListItem, Markup } from './markup.ts';
import { asSentence } from './phrases.ts';
import { citedPlace, marks, prose, spaced, stacked, titleOf } from './prose.ts';
import { repositoryRemark } from './record-scope.ts';
import {
  DISMISSAL_MARK,
  dismissalReason,
  guidelineNames,
  isFromReviewer,
  isSerious,
  outcomeProposal,
  placePrefix,
  placesOf,
  reasonOf,
} from './risks.ts';

/** The id of the element that states a risk. A reviewer's risk can have the id of one of the analysis. */
export function riskAnchor(risk: RankedRisk): string {
  return `${isFromReviewer(risk) ? 'recorded' : 'found'}-${risk.id.replace(/[^\w.-]/gu, (character) => `_${character.codePointAt(0) ?? 0}`)}`;
}

export function riskMarks(risk: RankedRisk, markup: Markup): string {
  if (isFromReviewer(risk)) return marks(risk, markup);
  return risk.proposedDismissal === undefined ? '' : markup.badge(DISMISSAL_MARK, 'review');
}

/** What a draft proposes for the risk, and what the repository recorded for it. */
export function remarksOn(risk: RankedRisk, markup: Markup): string {
  return prose(isFromReviewer(risk) ? outcomeProposal(risk) : spaced(dismissalReason(risk), repositoryRemark(risk)), risk, markup);
}

export function riskItem(risk: ReviewerRisk, markup: Markup): ListItem {
  const { text, code, bold, badge, muted } = markup;
  const names = muted(
    [...(risk.number === undefined ? [] : [`R${risk.number}`]), code(risk.id), ...guidelineNames(risk).map(text)].join(', '),
  );
  const title = spaced(bold(titleOf(risk, markup)), badge(risk.severity, isSerious(risk) ? 'fail' : 'partial'), marks(risk, markup), names);
  const author = asSentence(spaced(`By ${authorOf(risk)}`, risk.on && `on ${risk.on}`));
  const origin = spaced(text(author), assignmentLine(risk, markup), remarksOn(risk, markup), text(risk.problem ?? ''));
  const places = placesOf(risk).map(
    (cited) => (cited.lost ? '' : placePrefix(risk)) + citedPlace(cited, markup) + markup.source(cited, risk),
  );
  return {
    id: riskAnchor(risk),
    content: stacked(markup, title, prose(reasonOf(risk), risk, markup), risk.fix && `Fix: ${prose(risk.fix, risk, markup)}`),
    children: [...places, muted(origin)].map((content) => ({ content })),
  };
}
