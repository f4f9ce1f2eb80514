/** Writes the parts of a review for a terminal. */
import type { ItemVerdict } from '../model/review.ts';
import type { Palette } from '../../src/report/palette.ts';
import { visible } from '../../src/base/visible.ts';
import { columnsOf, wrap } from '../../src/report/wrap.ts';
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
/** The columns that a grid needs beside its first, and the most that it fills with joined cells. */
const MIN_GRID_ROOM = 48;
const MAX_GRID_ROOM = 100;

/** Blocks are indented, and wrapped at `width`. */
export function terminalMarkup(palette: Palette, width: number | undefined): Markup {
  /** `lead` starts the first line, and the others are indented as far. */
  function hang(lead: string, content: string, indent = ' '.repeat(lead.length)): string {
    return content
      .split('\n')
      .map((line, index) => wrap((index === 0 ? lead : indent) + line, width, indent))
      .join('\n');
  }

  function listItem({ content, children = [], folded }: ListItem, lead: string): string {
    const indent = ' '.repeat(lead.length);
    const lines = [...children.map((child) => child.content), ...(folded ? [more(folded.title)] : [])];
    return [hang(lead, content), ...lines.map((line) => hang(`${indent}  `, line, `${indent}    `))].join('\n');
  }

  const more = (title: string): string => palette.dim(`… ${visible(title)}`);

  /** The first cells form a column if they leave room for the others, which share a line if they fit. */
  function grid(rows: readonly Row[]): string {
    const column = 4 + Math.max(...rows.map(({ cells: [first = ''] }) => columnsOf(first)));
    const room = (width ?? Infinity) - column;
    const lines = rows.flatMap(({ cells: [first = '', ...cells] }) => {
      const parts = cells.flatMap((cell) => cell.split('\n')).filter(Boolean);
      const lead = `  ${first}`;
      const joined = parts.join(' · ');
      if (room < MIN_GRID_ROOM) {
        const fits = columnsOf(`${lead}  ${joined}`) <= (width ?? Infinity);
        return fits ? `${lead}  ${joined}` : [hang('  ', first), ...parts.map((part) => hang('     ', part, '       '))];
      }
      const indent = ' '.repeat(column);
      return (columnsOf(joined) <= Math.min(room, MAX_GRID_ROOM) ? [joined] : parts).map((part, index) =>
        wrap((index === 0 ? lead + indent.slice(columnsOf(lead)) : indent) + part, width, `${indent}  `),
      );
    });
    return lines.map((line) => line.trimEnd()).join('\n');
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
    maxRows: 5,
    cross: palette.red('✗'),
    verdict: (label, tone) => palette[COLOURS[tone]](visible(label)),
    fold: (title) => hang('  ', more(title)),
    // Every block is indented, so the bar takes the place of a space.
    box: (blocks) => blocks.join('\n').replace(/^ ?/gm, palette.dim('│')),
    bold: palette.bold,
    italic: palette.italic,
    emphasis: palette.italic,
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
    explanation: () => '',
    paragraph: (content) => content && hang('  ', content),
    list: (items, ordered = false) =>
      items.map((item, index) => listItem(item, ordered ? `  ${index + 1}. ` : '   - ')).join(items.some(({ id }) => id) ? '\n\n' : '\n'),
    table: (head, rows) => rows.map((row) => tableRow(head, row)).join('\n'),
    grid: (_head, rows) => grid(rows),
  };
}
