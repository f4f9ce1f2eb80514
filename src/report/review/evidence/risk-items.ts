/** A risk as an entry of a list, with its whole reason. */
import type { RankedRisk } from '../../../../checklist/index.ts';
import { assignmentLine, authorOf } from '../assignment.ts';
import type { ListItem } from '../markup.ts';
import { andMore, asSentence, oneLine } from '../phrases.ts';
import {
  dismissalReason,
  isFromReviewer,
  isSerious,
  outcomeProposal,
  placePrefix,
  placesOf,
  reasonOf,
  riskMarks,
} from '../risks.ts';
import type { PageWriter } from './page-markup.ts';
import { citedPlace, markBadges } from './provenance.ts';

/** The id of the element that states a risk. A reviewer can choose an id that a risk of the analysis also has. */
export function riskAnchor(risk: RankedRisk): string {
  return `${isFromReviewer(risk) ? 'recorded' : 'found'}-${risk.id.replace(/[^\w.-]/gu, (character) => `_${character.codePointAt(0) ?? 0}`)}`;
}

/** The severity, then `draft`, `recheck` or `dismissal proposed`. */
export function riskBadges(risk: RankedRisk, markup: PageWriter): string {
  const marks = isFromReviewer(risk) ? markBadges(risk, markup) : riskMarks(risk).map((mark) => markup.badge(mark, 'review'));
  return [markup.badge(risk.severity, isSerious(risk) ? 'fail' : 'partial'), ...marks].join(' ');
}

/** The fix of a risk that a decision names stands among the actions. */
export function riskItem(risk: RankedRisk, markup: PageWriter, { withFix = true } = {}): ListItem {
  const { text, code, strong, muted, lineBreak } = markup;
  const lines = [
    `${strong(asSentence(risk.what))} ${riskBadges(risk, markup)} ${muted([code(risk.id), ...markup.references(risk)].join(', '))}`,
    text(reasonOf(risk)),
    withFix && risk.fix && `Fix: ${text(oneLine(risk.fix))}`,
  ];
  const origin = originOf(risk, markup);
  return {
    id: riskAnchor(risk),
    services: risk.services,
    content: lines.filter(Boolean).join(lineBreak),
    children: [...placeLines(risk, markup), ...(origin === '' ? [] : [muted(origin)])].map((content) => ({ content })),
  };
}

/** Who reported the risk, and what people decided about it, as markup. */
function originOf(risk: RankedRisk, markup: PageWriter): string {
  const [source, remarks] = isFromReviewer(risk)
    ? [markup.common.hasOneAuthor ? '' : `By ${asSentence(authorOf(risk))}`, `${outcomeProposal(risk)} ${risk.problem ?? ''}`]
    : ['Found by the rules.', dismissalReason(risk)];
  return [markup.text(source), assignmentLine(risk, markup), markup.text(oneLine(remarks))].filter(Boolean).join(' ');
}

function placeLines(risk: RankedRisk, markup: PageWriter): readonly string[] {
  if (!isFromReviewer(risk)) return [markup.place(risk.at) + andMore(risk.count) + markup.source(risk.at, risk)];
  return placesOf(risk).map((cited) => placePrefix(risk) + citedPlace(cited, markup) + markup.source(cited, risk));
}
