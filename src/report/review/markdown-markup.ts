import type { ItemVerdict, Review } from '../../../checklist/index.ts';
import { code, table, text } from '../markdown-text.ts';
import { ticketUrl } from './assignment.ts';
import { forgeUrl, type ListItem, type Markup } from './markup.ts';
import { placeLabel } from './phrases.ts';

const SYMBOLS: Readonly<Record<ItemVerdict, string>> = {
  fail: '❌',
  partial: '◐',
  review: '❓',
  accepted: '☑',
  pass: '✅',
  'n/a': '–',
};

/** Writes the parts of a review as GitHub-flavoured Markdown. */
export function markdownMarkup({ repository }: Pick<Review, 'repository'>): Markup {
  const link = (label: string, url: string | undefined): string => (url === undefined ? label : `[${label}](${url})`);
  return {
    concise: true,
    limits: { evidence: 10, rows: 60 },
    text,
    code,
    strong: (words) => `**${text(words.trim())}**`,
    place: (place) => link(code(placeLabel(place)), forgeUrl(repository, place)),
    ticket: (ticket) => link(text(ticket), ticketUrl(ticket)),
    rule: code,
    verdict: (verdict) => `${SYMBOLS[verdict]} ${verdict}`,
    bar: () => '',
    excerpt: () => '',
    paragraph: (content) => content,
    fold: (title, block) => `<details>\n<summary>${text(title)}</summary>\n\n${block}\n\n</details>`,
    list: (items, ordered = false) => listLines(items, ordered).join('\n'),
    table: (head, rows) =>
      rows.length === 0
        ? ''
        : table(
            head,
            rows.map(({ cells }) => cells),
          ),
  };
}

function listLines(items: readonly ListItem[], ordered: boolean): readonly string[] {
  return items.flatMap(({ content, children = [] }, index) => {
    const marker = ordered ? `${index + 1}. ` : '- ';
    return [marker + content, ...listLines(children, false).map((line) => ' '.repeat(marker.length) + line)];
  });
}
