import type { RankedRisk, Review } from '../../checklist/index.ts';
import { escapeHtml } from './html/element.ts';
import { markdownMarkup } from './markdown-markup.ts';
import { code, section, table, text } from './markdown-text.ts';
import { toMermaid } from './mermaid.ts';
import { actionBlocks } from './review/actions.ts';
import { changeCounts } from './review/changes.ts';
import { detailSections, questionList } from './review/details.ts';
import { evidenceTable } from './review/evidence.ts';
import { groupBy } from './review/group-by.ts';
import type { ListItem, Markup, Section } from './review/markup.ts';
import { andMore, openingPage } from './review/opening-page.ts';
import { VERDICT_LEGEND } from './review/phrases.ts';
import { headlineOf, peopleOf, reasonOf, REVIEWER_RISKS, reviewerRiskList } from './review/risks.ts';
import { serviceMap } from './review/service-map.ts';

/** The design review as GitHub-flavoured Markdown: the opening page, actions, reviewers' risks, questions, and collapsed details. */
export function toMarkdown(review: Review): string {
  const markup = markdownMarkup(review);
  const page = openingPage(review);
  const questions = questionList(review, markup);
  const reviewerRisks = reviewerRiskList(review, markup);
  const blindSpots = page.blindSpots.map(({ kind, path, count }) => ({ content: `${text(kind)}: ${code(path)}${andMore(count)}` }));
  const report = section(
    `# Design review: ${text(page.subject)}`,
    text(`${page.byline} ${review.statement}`),
    review.changes === undefined ? '' : markup.strong(changeCounts(review.changes)),
    section('## Services', ...page.services.map(text), ...mapBlocks(review, markup)),
    section(
      `## ${page.riskHeading}`,
      markup.list(
        page.risks.map((risk) => riskItem(risk, markup)),
        true,
      ) || page.noRisks,
      page.moreRisks,
    ),
    section('## Evidence', evidenceBlock(review, markup), text(page.verdictNotes.join(' '))),
    section('## Blind spots', markup.list(blindSpots), text(page.coverage)),
    '---',
    review.actions === undefined ? '' : section('## Actions', ...actionBlocks(review, markup)),
    reviewerRisks === '' ? '' : section(`## ${REVIEWER_RISKS}`, reviewerRisks),
    questions === '' ? '' : section('## Questions', questions),
    section('## Details', VERDICT_LEGEND, ...detailSections(review, markup).map((part) => collapsed(part, markup))),
  );
  return `${report}\n`;
}

function mapBlocks(review: Review, markup: Markup): readonly string[] {
  const map = serviceMap(review);
  const chart = ['```mermaid', toMermaid(map), '```', '', 'Dotted: asynchronous. Red: missing timeout.'].join('\n');
  const rows = [...groupBy(map.listed, ({ peer }) => peer.id).values()].map((edges) => {
    const users = edges.map(({ service, unbounded }) => (unbounded ? markup.strong(service.label) : text(service.label)));
    return { cells: [text(edges[0].peer.label), users.join(', ')] };
  });
  return [map.edges.length > 0 ? chart : '', markup.table(['Dependency', 'Used by (bold: missing timeout)'], rows)];
}

function riskItem(risk: RankedRisk, { strong, place }: Markup): ListItem {
  const { id, fix, at, count } = risk;
  const lines = [
    `${strong(headlineOf(risk))} ${text(reasonOf(risk))}`,
    `${place(at)}${andMore(count)}, id ${code(id)}`,
    fix && `Fix: ${text(fix)}`,
    text(peopleOf(risk)),
  ];
  return { content: lines.filter(Boolean).join('<br>') };
}

function evidenceBlock(review: Review, { verdict }: Markup): string {
  const { head, rows } = evidenceTable(review);
  const body = rows.map((row) => [text(`G${row.number} ${row.title}`), ...row.cells, verdict(row.verdict)]);
  return table(['Guideline', ...head, 'Verdict'], body);
}

function collapsed({ title, verdict, blocks }: Section, markup: Markup): string {
  const summary = escapeHtml(verdict === undefined ? title : `${title}: ${markup.verdict(verdict)}`);
  return section(`<details>\n<summary>${summary}</summary>`, ...blocks, '</details>');
}
