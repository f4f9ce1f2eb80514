import type { Review } from '../../../checklist/index.ts';
import { escapeHtml } from './html/element.ts';
import { markdownMarkup } from './markdown-markup.ts';
import { code, section, text } from '../markdown-text.ts';
import { toMermaid } from './mermaid.ts';
import { openingPage } from './evidence/opening-page.ts';
import type { PageMarkup } from './evidence/page-markup.ts';
import { backgroundSection } from './appendix/background.ts';
import { detailSections, questionList } from './appendix/details.ts';
import { groupBy } from '../group-by.ts';
import { bylineOf, subjectOf } from './heading.ts';
import type { Markup, Section } from './markup.ts';
import { VERDICT_LEGEND } from './phrases.ts';
import { citedLine } from './risks.ts';
import { serviceMap } from './service-map.ts';

const FURTHER_READING = '`fallacies explain RULE` describes a rule. `--format html` adds the code, and where to look for each open item.';

/** The design review as GitHub-flavoured Markdown: the opening page, then an appendix of collapsed sections. */
export function toMarkdown(review: Review): string {
  const markup = markdownMarkup(review);
  const { parts, overflow, otherFound } = openingPage(review, pageMarkup(markup), mapBlocks(review, markup));
  const reference = [
    backgroundSection(review, markup),
    { id: 'questions', title: 'Questions', blocks: [questionList(review, markup)] },
    ...detailSections(review, markup, otherFound),
  ].filter(({ blocks }) => blocks.some(Boolean));
  const report = section(
    `# Design review: ${text(subjectOf(review))}`,
    text(bylineOf(review)),
    ...parts.map(({ title, blocks }) => section(`## ${text(title)}`, ...blocks)),
    '---',
    '## Appendix',
    ...[...overflow, ...reference].map((part) => collapsed(part, markup)),
    `${VERDICT_LEGEND} ${FURTHER_READING}`,
  );
  return `${report}\n`;
}

function pageMarkup(markup: Markup): PageMarkup {
  return {
    ...markup,
    lineBreak: '<br>',
    badge: (label, tone) => (tone === 'fail' ? `**[${text(label)}]**` : `[${text(label)}]`),
    muted: (content) => content,
    link: (content) => content,
    group: (blocks) => blocks.filter(Boolean).join('\n\n'),
    source: (cited) => {
      const line = cited.note === undefined ? citedLine(cited) : undefined;
      return line === undefined ? '' : `: ${code(line)}`;
    },
    references: () => [],
  };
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

function collapsed({ title, verdict, blocks }: Section, markup: Markup): string {
  const summary = escapeHtml(verdict === undefined ? title : `${title}: ${markup.verdict(verdict)}`);
  return section(`<details>\n<summary>${summary}</summary>`, ...blocks, '</details>');
}
