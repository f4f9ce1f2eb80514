/** The risks of the merged page. */
import type { MergedReview, MergedRisk, ReviewerRisk } from '../../../../checklist/index.ts';
import { assignmentLine } from '../assignment.ts';
import type { Markup, Section } from '../markup.ts';
import { andMore, IMPACTS, oneLine } from '../phrases.ts';
import { marks, prose, spaced, stacked, titleOf } from '../prose.ts';
import { repositoryRemark } from '../record-scope.ts';
import {
  citedLine,
  DISMISSAL_MARK,
  dismissalReason,
  NO_RISKS,
  outcomeProposal,
  placePrefix,
  placesOf,
  reasonOf,
  recordedBy,
} from '../risks.ts';
import { serviceTable, subjectsCell, type MarkupFor } from './subjects.ts';

const MAX_RISKS = 15;

/** The worst risks, and every reviewer's risk below them. */
export function riskSection({ risks }: MergedReview, markup: Markup, markupFor: MarkupFor): Section {
  const { table, paragraph } = markup;
  const shown = risks.filter(({ reviewer }, index) => index < MAX_RISKS || reviewer !== undefined);
  const rows = shown.map((risk) => ({
    cells: [
      impactCell(risk),
      subjectsCell(risk, markup),
      risk.reviewer === undefined ? analysisCell(risk, markup) : reviewerCell(risk.reviewer, markupFor(risk.repository)),
      (risk.reviewer ? placePrefix(risk.reviewer) : '') + markupFor(risk.repository).place(risk.at) + andMore(risk.count),
    ],
  }));
  const blocks = [table(['Impact', 'Service', 'Risk', 'Where'], rows) || paragraph(NO_RISKS)];
  if (shown.length > MAX_RISKS) blocks.push(paragraph(`After the first ${MAX_RISKS}, only risks from reviewers are listed.`));
  const title = risks.length > shown.length ? `Worst risks (${shown.length} of ${risks.length})` : 'Worst risks';
  return { id: 'worst-risks', title, blocks };
}

function impactCell({ impact, stakes, severity }: MergedRisk): string {
  const known = stakes === 'money' ? 'money' : impact;
  return known === undefined ? severity : `${IMPACTS[known]},<br>${severity}`;
}

function analysisCell(risk: MergedRisk, { text, strong }: Markup): string {
  const { what, consequence = '', fix } = risk;
  if (fix === undefined) return text(what);
  const dismissal = dismissalReason(risk);
  const headline = dismissal === '' ? what : `[${DISMISSAL_MARK}] ${what}`;
  return [
    `${strong(headline)} ${text(consequence)}`,
    `Fix: ${text(fix)}`,
    text(dismissal),
    text(repositoryRemark(risk)),
    risk.coveredBy && text(`Covered by ${risk.coveredBy.join(', ')}.`),
  ]
    .filter(Boolean)
    .join('<br>');
}

function reviewerCell(risk: ReviewerRisk, markup: Markup): string {
  const headline = spaced(
    risk.number !== undefined && markup.strong(`R${risk.number}.`),
    markup.bold(titleOf(risk, markup)),
    marks(risk, markup),
  );
  const [line] = placesOf(risk)
    .filter(({ lost }) => !lost)
    .map(citedLine);
  const fix = risk.fix && `Fix: ${prose(risk.fix, risk, markup)}`;
  const people = spaced(markup.text(recordedBy(risk)), prose(outcomeProposal(risk), risk, markup), assignmentLine(risk, markup));
  return stacked(
    markup,
    spaced(headline, prose(reasonOf(risk), risk, markup)),
    line && markup.code(line),
    fix,
    spaced(people, markup.codeOf?.(risk)),
  );
}

export function dismissalSection({ dismissed }: MergedReview, markupFor: MarkupFor): Section {
  const table = serviceTable(['Risk', 'By', 'Reason'], dismissed, markupFor, ({ what, at, by = '–', reason }, markup) => [
    stacked(markup, markup.text(what), markup.place(at)),
    markup.text(oneLine(by)),
    prose(reason, {}, markup),
  ]);
  return { id: 'dismissed', title: 'Dismissed', blocks: [table] };
}
