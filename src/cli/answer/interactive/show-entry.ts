/** Lays out an open entry with its code, as rows of a terminal. */
import { describePlace } from '../changed-places.ts';
import { codeExcerpt } from '../code-excerpt.ts';
import { describeMember, type OpenEntry } from '../open-entries.ts';
import { codeRow, firstRows, pathRow, toRows } from './fit-text.ts';

const LABELS: Readonly<Record<OpenEntry['kind'], string>> = {
  draft: 'Draft',
  stale: 'Recheck',
  invalid: 'Problem with',
  hotspot: 'Hotspot',
  item: 'Item',
  risk: 'Risk',
};

export const CODE_ROWS = { least: 3, usual: 7, most: 31 } as const;

export interface View {
  readonly entry: OpenEntry;
  /** `2 of 7`. */
  readonly progress: string;
  readonly root: string;
  readonly width: number;
}

/** What fits in `height` rows. `isComplete`: no text was cut, and every place is named. */
export function summaryOf(view: View, height: number): { rows: readonly string[]; isComplete: boolean } {
  const { entry, root, width } = view;
  const [first, ...others] = entry.places;
  const placeRows = Math.min(entry.places.length, 2);
  const reserved = placeRows + (first ? codeExcerpt(first, CODE_ROWS.least, root).length : 0);
  const paragraphs = paragraphsOf(view);
  const text = fitParagraphs(paragraphs, width, Math.max(2, height - reserved));
  const hasAllText = text.length === paragraphs.flatMap((one) => toRows(one, width)).length;
  if (first === undefined) return { rows: text, isComplete: hasAllText };

  const room = height - text.length - 1;
  const codeRows = Math.min(CODE_ROWS.usual, Math.max(CODE_ROWS.least, room - others.length));
  const code = codeExcerpt(first, codeRows, root).map((line) => codeRow(line, width));
  const observed = observationsOf(entry).flatMap((one) => toRows(one, width));
  const named = others.map((place) => `also ${pathRow(describePlace(place), width - 'also '.length)}`);
  const left = Math.max(1, room - code.length);
  const list = observed.length > 0 && observed.length <= left ? observed : named;
  const listed = list.length <= left ? list : [...list.slice(0, left - 1), `and ${list.length - left + 1} more places`];
  return { rows: [...text, pathRow(describePlace(first), width), ...code, ...listed], isComplete: hasAllText && listed === list };
}

/** All of the text, and every place with `codeRows` lines of code. */
export function fullRowsOf(view: View, codeRows: number): readonly string[] {
  const { entry, root, width } = view;
  return [
    ...[...paragraphsOf(view), ...observationsOf(entry)].flatMap((one) => toRows(one, width)),
    ...entry.places.flatMap((place) => [
      ...toRows(describePlace(place), width),
      ...codeExcerpt(place, codeRows, root).map((line) => codeRow(line, width)),
    ]),
  ];
}

function paragraphsOf({ entry: { kind, ids, title, details, diff = '' }, progress }: View): readonly string[] {
  const name = ids.length > 1 ? `group of ${ids.length}` : ids.join('');
  // Short details, such as `severity: high`, share a row.
  const isShort = (detail: string): boolean => detail.length < 24;
  const short = details.filter(isShort).join('; ');
  return [`${LABELS[kind]} ${name} (${progress})`, title, short, ...details.filter((one) => !isShort(one)), diff].filter(Boolean);
}

function observationsOf(entry: OpenEntry): readonly string[] {
  const { kind, question, members = [] } = entry;
  return kind === 'hotspot' && (members.length > 1 || question !== undefined) ? members.map(describeMember) : [];
}

/** The heading and the title come first, since the title is the question. Each detail keeps a row while there is room. */
function fitParagraphs(paragraphs: readonly string[], width: number, height: number): readonly string[] {
  const rows: string[] = [];
  for (const [index, paragraph] of paragraphs.entries()) {
    const room = height - rows.length;
    if (room === 0) break;
    const later = paragraphs.length - index - 1;
    rows.push(...firstRows(paragraph, width, Math.max(1, room - later)));
  }
  return rows;
}
