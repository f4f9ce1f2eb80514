/** A risk in full, for the evidence, the checklist and the merged page. */
import type { RankedRisk } from '../../../checklist/index.ts';
import { assignmentLine, authorOf } from './assignment.ts';
import type { ListItem, Markup } from './markup.ts';
import { andMore, asSentence } from './phrases.ts';
import { citedPlace, marks, prose, spaced, stacked, titleOf } from './prose.ts';
import { DISMISSAL_MARK, dismissalReason, isFromReviewer, isSerious, outcomeProposal, placePrefix, placesOf, reasonOf } from './risks.ts';

/** The id of the element that states a risk. A reviewer's risk can have the id of one of the analysis. */
export function riskAnchor(risk: RankedRisk): string {
  return `${isFromReviewer(risk) ? 'recorded' : 'found'}-${risk.id.replace(/[^\w.-]/gu, (character) => `_${character.codePointAt(0) ?? 0}`)}`;
}

export function riskMarks(risk: RankedRisk, markup: Markup): string {
  if (isFromReviewer(risk)) return marks(risk, markup);
  return risk.proposedDismissal === undefined ? '' : markup.badge(DISMISSAL_MARK, 'review');
}

export function riskBadges(risk: RankedRisk, markup: Markup): string {
  return spaced(markup.badge(risk.severity, isSerious(risk) ? 'fail' : 'partial'), riskMarks(risk, markup));
}

/** What a draft proposes for the risk. */
export function remarksOn(risk: RankedRisk, markup: Markup): string {
  return prose(isFromReviewer(risk) ? outcomeProposal(risk) : dismissalReason(risk), risk, markup);
}

export function riskItem(risk: RankedRisk, markup: Markup): ListItem {
  const { text, code, bold, muted } = markup;
  const number = isFromReviewer(risk) && risk.number !== undefined ? [`R${risk.number}`] : [];
  const names = muted([...number, code(risk.id), ...markup.references(risk)].join(', '));
  const title = spaced(bold(titleOf(risk, markup)), riskBadges(risk, markup), names);
  const source = isFromReviewer(risk)
    ? asSentence(spaced(`By ${authorOf(risk)}`, risk.on && `on ${risk.on}`))
    : spaced(risk.coveredBy && `Covered by ${risk.coveredBy.join(', ')}.`);
  const problem = isFromReviewer(risk) && text(risk.problem ?? '');
  const origin = spaced(text(source), assignmentLine(risk, markup), remarksOn(risk, markup), problem);
  return {
    id: riskAnchor(risk),
    services: risk.services,
    content: stacked(markup, title, prose(reasonOf(risk), risk, markup), risk.fix && `Fix: ${prose(risk.fix, risk, markup)}`),
    children: [...placeLines(risk, markup), ...(origin ? [muted(origin)] : [])].map((content) => ({ content })),
  };
}

function placeLines(risk: RankedRisk, markup: Markup): readonly string[] {
  if (!isFromReviewer(risk)) return [markup.place(risk.at) + andMore(risk.count) + markup.source(risk.at, risk)];
  return placesOf(risk).map((cited) => (cited.lost ? '' : placePrefix(risk)) + citedPlace(cited, markup) + markup.source(cited, risk));
}
