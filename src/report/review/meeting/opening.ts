/** The top of the meeting document: the recommendation, the worst design faults, and what cannot wait. */
import type { RankedRisk, ReviewerStatement } from '../../../../checklist/index.ts';
import { changeCounts } from '../changes.ts';
import { tailOf } from '../conclusion.ts';
import { labelOf, labelsNaming } from '../labels.ts';
import type { ListItem, Markup } from '../markup.ts';
import { countEach, oneLine } from '../phrases.ts';
import { progressOf } from '../progress.ts';
import { prose, proseBlocks, spaced, titleOf } from '../prose.ts';
import { riskMarks } from '../risk-items.ts';
import { isFromReviewer, isSerious } from '../risks.ts';
import type { Plan } from './plan.ts';
import { anchorOf } from './risks.ts';

const OPENING_RISKS = 5;
const RATINGS = ['not met', 'partly', 'met', 'n/a', 'unknown', 'not rated'];
/** Up to the first full stop outside a code span, or to the end of the first paragraph. A list has none. */
const FIRST_SENTENCE = /^(?![-*] |\d+[.)] )(?:`[^`]*`|[^`])*?(?:[.!?](?=\s+[^\sa-z])|(?=\n(?:\n|[-*] |\d+[.)] ))|$)/;

export function openingBlocks({ review, risks: open, decisions }: Plan, markup: Markup): readonly string[] {
  const { text, bold, strong, link, list, paragraph } = markup;
  const { conclusion, guidelines, changes, service, plannedActions } = review;
  const item = (risk: RankedRisk): ListItem => {
    const next = labelsNaming('D', decisions, [risk.id]) || labelsNaming('A', plannedActions, [risk.id]);
    const facts = `(${link(text(labelOf('R', risk)), anchorOf(risk))}, ${risk.severity}${next && text(`; see ${next}`)})`;
    return { content: spaced(bold(titleOf(risk, markup)), facts, riskMarks(risk, markup)) };
  };
  const isExposure = (risk: RankedRisk): boolean => isFromReviewer(risk) && risk.exposure === true;
  const faults = open.filter((risk) => !isExposure(risk));
  const exposures = open.filter(isExposure).filter(isSerious);
  const critical = faults.flatMap((risk) => (isFromReviewer(risk) && risk.severity === 'critical' ? labelOf('R', risk) : [])).join(', ');
  const urgent = exposures.length > 0 ? `:${critical && ` ${critical}, and also:`}` : critical && `: ${critical}.`;
  const ratings = guidelines.map(({ rating }) => rating?.rating ?? 'not rated');
  const rated = guidelines.some(({ rating }) => rating) && `Guidelines: ${countEach(RATINGS, ratings).replace('partly', 'partly met')}.`;
  const progress = progressOf(review);
  return [
    paragraph(progress && spaced(strong('Progress.'), text(progress))),
    ...(conclusion?.recommendation ? recommendationBlocks(conclusion.recommendation, markup) : []),
    paragraph(service !== undefined && conclusion?.recommendation ? 'The recommendation covers the whole repository.' : ''),
    list(faults.slice(0, OPENING_RISKS).map(item), true),
    paragraph(spaced(rated, urgent && strong(`Do not wait for the meeting${urgent}`))),
    list(exposures.map(item)),
    paragraph(changes ? link(text(changeCounts(changes)), 'doc-changes') : ''),
  ];
}

function recommendationBlocks(statement: ReviewerStatement, markup: Markup): readonly string[] {
  const [verdict = ''] = FIRST_SENTENCE.exec(statement.text) ?? [];
  const lead = markup.bold(
    spaced(statement.closedSince ? 'Outdated recommendation:' : 'Recommendation:', prose(oneLine(verdict), statement, markup)),
  );
  const tail = tailOf(statement, markup);
  const blocks = proseBlocks(statement.text.slice(verdict.length), statement, markup, lead, tail);
  return blocks.length > 0 ? blocks : [markup.paragraph(spaced(lead, tail))];
}
