/** The risks of the merged page, and what reviewers decided to do about them. */
import type { MergedReview, MergedRisk, ReviewerRisk } from '../../../../checklist/index.ts';
import { actionRow } from '../actions.ts';
import type { Markup, Section } from '../markup.ts';
import { andMore, IMPACTS, oneLine } from '../phrases.ts';
import {
  citedLine,
  DISMISSAL_MARK,
  dismissalReason,
  headlineOf,
  NO_RISKS,
  peopleOf,
  placePrefix,
  placesOf,
  reasonOf,
} from '../risks.ts';
import { subjectsCell, type MarkupFor } from './subjects.ts';

const MAX_RISKS = 15;

/** The worst risks, and every reviewer's risk below them. */
export function riskSection({ risks }: MergedReview, markup: Markup, markupFor: MarkupFor): Section {
  const { table, paragraph } = markup;
  const shown = risks.filter(({ reviewer }, index) => index < MAX_RISKS || reviewer !== undefined);
  const rows = shown.map((risk) => ({
    cells: [
      impactCell(risk),
      subjectsCell(risk, markup),
      risk.reviewer === undefined ? analysisCell(risk, markup) : reviewerCell(risk.reviewer, markup),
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
  return [`${strong(headline)} ${text(consequence)}`, `Fix: ${text(fix)}`, text(dismissal)].filter(Boolean).join('<br>');
}

function reviewerCell(risk: ReviewerRisk, markup: Markup): string {
  const { text, strong } = markup;
  const [code] = placesOf(risk).map(citedLine);
  return [
    `${strong(headlineOf(risk))} ${text(reasonOf(risk))}`,
    // In a Markdown table, `\|` can end a cell even between backticks.
    code && `<code>${text(code)}</code>`,
    risk.fix && `Fix: ${text(oneLine(risk.fix))}`,
    peopleOf(risk, markup),
  ]
    .filter(Boolean)
    .join('<br>');
}

/** No section if there is no action. */
export function actionSections({ actions }: MergedReview, markup: Markup, markupFor: MarkupFor): readonly Section[] {
  if (actions.length === 0) return [];
  const rows = actions.map((action) => ({
    cells: [subjectsCell(action, markup), ...actionRow(action, markupFor(action.repository)).cells],
  }));
  return [{ id: 'merged-actions', title: 'Actions', blocks: [markup.table(['Service', 'Action', 'Where', 'Owner', 'Due'], rows)] }];
}

/** No section if nothing was dismissed. */
export function dismissalSections({ dismissed }: MergedReview, markup: Markup, markupFor: MarkupFor): readonly Section[] {
  if (dismissed.length === 0) return [];
  const { text, table } = markup;
  const rows = dismissed.map((entry) => ({
    cells: [
      subjectsCell(entry, markup),
      `${text(entry.what)}<br>${markupFor(entry.repository).place(entry.at)}`,
      text(oneLine(entry.by ?? '–')),
      text(oneLine(entry.reason)),
    ],
  }));
  return [{ id: 'dismissed', title: 'Dismissed', blocks: [table(['Service', 'Risk', 'By', 'Reason'], rows)] }];
}
