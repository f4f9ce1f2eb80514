/** Writes the parts of a review for a terminal. */
import type { ItemVerdict } from '../../../checklist/index.ts';
import type { Palette } from '../palette.ts';
import { visible } from '../visible.ts';
import { wrap } from '../wrap.ts';
import type { ListItem, Markup, Row } from './markup.ts';
import { placeLabel } from './phrases.ts';
import { citedLine } from './risks.ts';

const COLOURS = {
  fail: 'red',
  partial: 'yellow',
  review: 'blue',
  accepted: 'magenta',
  pass: 'green',
  'n/a': 'dim',
} as const satisfies Record<ItemVerdict, keyof Palette>;

/** The width of a range of minutes or a tick box, which shares its line with the next cell. */
const RANGE_WIDTH = 6;

/** Blocks are indented, and wrapped at `width`. */
export function terminalMarkup(palette: Palette, width: number | undefined): Markup {
  /** `lead` starts the first line, and the others are indented as far. */
  function hang(lead: string, content: string, indent = ' '.repeat(lead.length)): string {
    return content
      .split('\n')
      .map((line, index) => wrap((index === 0 ? lead : indent) + line, width, indent))
      .join('\n');
  }

  function listItem({ content, children = [] }: ListItem, lead: string): string {
    return [hang(lead, content), ...children.map((child) => hang(' '.repeat(lead.length), child.content))].join('\n');
  }

  /** A terminal is too narrow for columns of prose, so a row becomes a line for each cell. */
  function tableRow(head: readonly string[], { cells }: Row): string {
    const [first = '', second = ''] = cells;
    const isLead = /^(?:\d+–\d+$|[☐☑])/.test(first);
    const title = isLead ? hang(`  ${first.padEnd(RANGE_WIDTH)} `, second) : hang('  ', first);
    const indent = ' '.repeat(isLead ? RANGE_WIDTH + 3 : 4);
    const rest = cells.flatMap((cell, index) =>
      cell === '' || index < (isLead ? 2 : 1) ? [] : [hang(indent, `${palette.dim(`${head[index] ?? ''}:`)} ${cell}`, `${indent}  `)],
    );
    return [title, ...rest].join('\n');
  }

  return {
    isPlain: true,
    concise: true,
    limits: { evidence: 5, rows: 5 },
    rule: visible,
    verdict: visible,
    bar: () => '',
    excerpt: () => '',
    fold: (_title, block) => block,
    bold: palette.bold,
    italic: palette.italic,
    heading: (content) => hang('  ', palette.bold(content)),
    text: visible,
    code: visible,
    ticket: visible,
    strong: (text) => palette.bold(visible(text)),
    place: (place) => palette.cyan(visible(placeLabel(place))),
    lineBreak: '\n',
    badge: (label, tone) => palette[COLOURS[tone]](`[${visible(label)}]`),
    muted: palette.dim,
    link: (content) => content,
    source: (cited) => (cited.note === undefined ? `  ${visible(citedLine(cited) ?? '')}`.trimEnd() : ''),
    references: () => [],
    paragraph: (content) => content && hang('  ', content),
    list: (items, ordered = false) =>
      items.map((item, index) => listItem(item, ordered ? `  ${index + 1}. ` : '   - ')).join(items.some(({ id }) => id) ? '\n\n' : '\n'),
    table: (head, rows) => rows.map((row) => tableRow(head, row)).join('\n'),
  };
}
