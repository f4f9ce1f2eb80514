/** The ten rows for a terminal: the verdict in a column of its own, then the guideline, and below or beside it what there is to say. */
import { VERDICTS } from '../../model/guideline-verdict.ts';
import type { InPlace } from '../../model/review.ts';
import { visible } from '../../../src/base/visible.ts';
import { count } from '../../../src/report/markdown-text.ts';
import type { Palette } from '../../../src/report/palette.ts';
import { oneLine } from '../../../src/report/sentences.ts';
import { columnsOf, wrap } from '../../../src/report/wrap.ts';
import { openHotspots } from '../html/layout/tally.ts';
import { capitalised, placeLabel } from '../phrases.ts';
import { terminalMarkup } from '../terminal-markup.ts';
import { rowTexts } from './verdicts.ts';
import type { Glance } from './work.ts';

/** They tell the verdicts apart where there is no colour. */
const MARKS = { fail: '✖', partial: '▲', review: '?', pass: '✔', 'n/a': '-' } as const;
/** The titles start here. */
export const TITLE_COLUMN = 20;
/** From this width on, a row's first fact fits beside its title. */
export const WIDE = 110;
/** Below this width, the longest title leaves no room for a count. */
const ROOM_FOR_COUNTS = 78;
const MIN_ROOM = 30;

/** `lead` fills the columns before `column` of the first line, and the texts wrap behind it. */
export function hanging(lead: string, column: number, texts: readonly string[], width: number): readonly string[] {
  const lines = texts.filter(Boolean).flatMap((text) => wrap(text, width - column).split('\n'));
  return lines.map((line, index) => (index === 0 ? lead + ' '.repeat(Math.max(0, column - columnsOf(lead))) : ' '.repeat(column)) + line);
}

/** Like `hanging`, with `note` at the right edge of the first line. Where that leaves the text too little room, the note follows it. */
export function withNote(lead: string, column: number, text: string, note: string, width: number): readonly string[] {
  const room = width - columnsOf(note) - 2;
  if (note === '' || room - column < Math.min(MIN_ROOM, columnsOf(text))) return hanging(lead, column, [text, note], width);
  const [first = '', ...rest] = hanging(lead, column, [text], room);
  return [first + ' '.repeat(Math.max(2, room + 2 - columnsOf(first))) + note, ...rest];
}

/** Everything that the rows say. */
export function verdictLines(glances: readonly Glance[], palette: Palette, width = Infinity): readonly string[] {
  return glances.flatMap((glance) => {
    const { against, inPlace, ask } = rowTexts(glance);
    const said = [against, ask, inPlace && `In place: ${inPlace}`, ratingOf(glance)].map(visible);
    return hanging(leadOf(glance, palette), TITLE_COLUMN, [palette.bold(visible(glance.title)), ...said], width);
  });
}

/** Each row has one fact and its place, or asks its question. What is in place is added beside no fault, or where the terminal is wide. */
export function briefVerdictLines(glances: readonly Glance[], palette: Palette, width: number): readonly string[] {
  const column = width >= WIDE ? TITLE_COLUMN + Math.max(...glances.map(({ title }) => visible(title).length)) + 2 : TITLE_COLUMN;
  return glances.flatMap((glance) => {
    const { verdict, label, reason, fact, factAt, inPlace = [] } = glance;
    const hasCredit = inPlace.length > 0 && (fact === undefined || label === 'For the team' || label === 'To judge' || width >= WIDE);
    const credit = hasCredit ? `In place: ${inPlace.map(briefCredit).join(', ')}` : '';
    const said = visible(oneLine(fact ?? (verdict === 'holds' ? capitalised(reason) : rowTexts(glance).ask)));
    // A path is never broken, so that it can be clicked.
    const place = factAt ? [' '.repeat(column) + palette.cyan(visible(oneLine(placeLabel(factAt))))] : [];
    const rest = [credit, ratingOf(glance)].map(visible);
    const [lead, title] = [leadOf(glance, palette), palette.bold(visible(glance.title))];
    const under = (start: string): readonly string[] =>
      said === ''
        ? hanging(start, column, rest, width)
        : [...hanging(start, column, [said], width), ...place, ...hanging('', column, rest, width)];
    if (width >= WIDE) return under(`${lead} ${title}`);
    const note = width >= ROOM_FOR_COUNTS ? countOf(glance) : '';
    return [...withNote(lead, column, title, note && palette.dim(note), width), ...under('')];
  });
}

/** Beside "No timeout on 1 of 7 dependencies", a bare "timeouts" would read as its opposite. */
function briefCredit({ id, name, where }: InPlace): string {
  return id === 'timeout' ? `${name} ${where}` : name;
}

/** `✖ Fails           1` */
function leadOf({ label, number }: Glance, palette: Palette): string {
  const { tone } = VERDICTS[label];
  const verdict = `${MARKS[tone]} ${label}`;
  return terminalMarkup(palette, undefined).verdict(verdict, tone) + String(number).padStart(TITLE_COLUMN - 1 - verdict.length);
}

function ratingOf(glance: Glance): string {
  return capitalised(rowTexts(glance).rated.slice(1, -1).replace(/^by /, 'rated by '));
}

function countOf({ faults = [], minor = [], tally }: Glance): string {
  const open = [...faults, ...minor];
  if (open.length > 0) return count(open.length, open.every(({ kind }) => kind === 'risk') ? 'risk' : 'problem');
  return openHotspots(tally) > 0 ? `${openHotspots(tally)} to judge` : '';
}
