import type { ItemVerdict, Review } from '../../../checklist/index.ts';
import { code, section, table, text } from '../markdown-text.ts';
import { ticketUrl } from './assignment.ts';
import { riskStates, type RecordedRisks } from './labels.ts';
import { placeUrl } from './links.ts';
import type { ListItem, Markup, Page } from './markup.ts';
import { placeLabel } from './phrases.ts';
import { citedLine } from './risks.ts';

const SYMBOLS: Readonly<Record<ItemVerdict, string>> = {
  fail: '❌',
  partial: '◐',
  review: '❓',
  accepted: '☑',
  pass: '✅',
  'n/a': '–',
};

/** Writes the parts of a review as GitHub-flavoured Markdown. */
export function markdownMarkup({ repository, ...risks }: Pick<Review, 'repository'> & RecordedRisks, base?: string): Markup {
  const link = (label: string, url: string | undefined): string => (url === undefined ? label : `[${label}](${url})`);
  return {
    riskStates: riskStates(risks),
    concise: true,
    limits: { evidence: 10, rows: 60 },
    text,
    code,
    strong: (words) => `**${text(words.trim())}**`,
    place: (place) => link(code(placeLabel(place)), placeUrl(repository, place, repository.files && base)),
    bold: (content) => `**${content}**`,
    italic: (content) => `*${content}*`,
    muted: (content) => content,
    lineBreak: '<br>',
    badge: (label, tone) => (tone === 'fail' ? `**[${text(label)}]**` : `[${text(label)}]`),
    link: (content) => content,
    source: (cited) => {
      const line = cited.note === undefined ? citedLine(cited) : undefined;
      return line === undefined ? '' : `: ${code(line)}`;
    },
    references: () => [],
    heading: (content) => `### ${content}`,
    ticket: (ticket) => link(text(ticket), ticketUrl(ticket)),
    rule: code,
    verdict: (verdict) => `${SYMBOLS[verdict]} ${verdict}`,
    bar: () => '',
    excerpt: () => '',
    paragraph: (content) => content,
    fold: (title, block) => `<details>\n<summary>${text(title)}</summary>\n\n${block}\n\n</details>`,
    list: (items, ordered = false) => listLines(items, ordered).join('\n'),
    table: (head, rows) => {
      const cells = rows.map((row) => row.cells);
      return rows.length === 0 ? '' : table(head, cells);
    },
  };
}

/** The page, followed by further blocks. */
export function markdownPage({ title, byline, sections }: Page, ...further: readonly string[]): string {
  const blocks = sections.flatMap((part) => [part.title && `## ${text(part.title)}`, ...part.blocks]);
  return `${section(`# ${text(title)}`, text(byline), ...blocks, ...further)}\n`;
}

function listLines(items: readonly ListItem[], ordered: boolean): readonly string[] {
  return items.flatMap(({ content, children = [] }, index) => {
    const marker = ordered ? `${index + 1}. ` : '- ';
    return [marker + content, ...listLines(children, false).map((line) => ' '.repeat(marker.length) + line)];
  });
}
