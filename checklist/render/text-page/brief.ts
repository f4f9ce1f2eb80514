/** The first screen of the checklist page, for a terminal. It has one fact to a line, in fixed columns, and cuts no text. */
import type { AgendaEntry, Review } from '../../model/review.ts';
import { visible } from '../../../src/base/visible.ts';
import { filesOf, incompleteClause, REPORT_THE_FAULT } from '../../../src/report/incomplete.ts';
import { count } from '../../../src/report/markdown-text.ts';
import { createPalette, type Palette } from '../../../src/report/palette.ts';
import { oneLine } from '../../../src/report/sentences.ts';
import { wrap } from '../../../src/report/wrap.ts';
import { changeCounts } from '../changes.ts';
import { hasConclusion } from '../conclusion.ts';
import { commitOf, subjectOf } from '../heading.ts';
import { hotspotsText, openHotspots, ratedText, workText } from '../html/layout/tally.ts';
import { outcomePhrase, sinceSentence } from '../outcome.ts';
import { capitalised, placeLabel } from '../phrases.ts';
import { spaced } from '../prose.ts';
import { commandFor, scopeNote } from '../record-scope.ts';
import { riskMarks } from '../risk-items.ts';
import { terminalMarkup } from '../terminal-markup.ts';
import { finishedNotes } from './triage.ts';
import { COMPLETE_IT, notFollowed } from './unseen.ts';
import { briefVerdictLines, hanging, TITLE_COLUMN, WIDE, withNote } from './verdict-lines.ts';
import { glancesOf, hasProgress, totalOf, workFor, workOf, workSentence, workTitle, type Work } from './work.ts';

const USUAL_WIDTH = 80;
/** In a wider terminal, the eye would lose the counts at the right edge. */
const MAX_WIDTH = 120;
const ENTRIES = 3;
const NAMED_FILES = 3;
/** The entries of "Start here" begin here, behind their severity. */
const ENTRY_COLUMN = 10;
const COLOURS = { critical: 'red', high: 'red', medium: 'yellow', low: 'dim' } as const;
const PLAIN = terminalMarkup(createPalette(false), undefined);
const LIMITS = 'Static analysis misses most lock, clock and idempotency bugs.';

/** `given` has the further arguments that give this review again. */
export function briefPage(review: Review, given: string | undefined, palette: Palette, columns: number = USUAL_WIDTH): string {
  const width = Math.min(columns, MAX_WIDTH);
  const parts = [
    headLines(review, palette, width),
    noticeLines(review, palette, width),
    briefVerdictLines(glancesOf(review), palette, width),
    agendaLines(review, palette, width),
    closingLines(review, given, palette, width),
  ];
  return `${parts.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n')}\n`;
}

function headLines(review: Review, { bold, dim }: Palette, width: number): readonly string[] {
  const { services, looked, date } = review;
  const { length } = services.filter(({ analysed, kind }) => analysed && kind !== 'unassigned');
  const files = looked.files.reduce((sum, { context, judged }) => sum + (looked.contexts.includes(context) ? judged : 0), 0);
  const title = bold(`Design review: ${visible(oneLine(subjectOf(review)))}`);
  const age = [date, commitOf(review)].filter(Boolean).join(', ');
  return [
    ...withNote('', 0, title, dim(`${count(length, 'service')}, ${count(files, 'file')}`), width),
    ...hanging('', 0, [dim(age)], width),
  ];
}

/** What the verdicts rest on, each under a label in the column of the verdicts. */
function noticeLines(review: Review, { red, yellow, bold }: Palette, width: number): readonly string[] {
  const { changes, nothingFound, looked } = review;
  const { notCheckedInFull: paths = [] } = looked;
  const files = filesOf({ paths });
  const more = files.length > NAMED_FILES && `and ${files.length - NAMED_FILES} more`;
  const notice = (label: string, ...texts: readonly (string | false | undefined)[]): readonly string[] =>
    hanging(
      label,
      TITLE_COLUMN,
      texts.map((text) => visible(oneLine(spaced(text)))),
      width,
    );
  const step = files.length > 0 ? COMPLETE_IT.replaceAll('`', '') : REPORT_THE_FAULT;
  const incomplete = [incompleteClause({ paths }), ...files.slice(0, NAMED_FILES), more, step];
  return [
    ...(paths.length > 0 ? notice(red('✖ Incomplete'), ...incomplete) : []),
    ...notice(yellow('▲ Little was seen'), nothingFound),
    ...notice(
      bold('  Ratings'),
      hasProgress(review) && `${ratedText(glancesOf(review).map(({ rating }) => rating))}, ${outcomePhrase(review)}`,
    ),
    ...notice(bold('  Changes'), sinceSentence(review), changes && changeCounts(changes), ...finishedNotes(review)),
    ...notice(bold('  Scope'), scopeNote(review, PLAIN)),
  ];
}

function agendaLines(review: Review, palette: Palette, width: number): readonly string[] {
  if (review.pageAgenda.length === 0) return hanging('', 0, [workSentence(review)], width);
  const work = workOf(review);
  const total = totalOf(review);
  const counts = [workText(total).replace(/ open$/, ''), openHotspots(total) > 0 && hotspotsText(total)].filter(Boolean).join(', ');
  return [
    ...withNote('', 0, palette.bold('Start here'), palette.dim(counts), width),
    ...review.pageAgenda.slice(0, ENTRIES).flatMap((entry) => entryLines(entry, workFor(entry, work), palette, width)),
  ];
}

function entryLines(entry: AgendaEntry, work: Work | undefined, palette: Palette, width: number): readonly string[] {
  const plain = (text: string): string => visible(oneLine(text.replaceAll('`', '')));
  const label = palette[work ? COLOURS[work.severity] : 'blue'](capitalised(work?.severity ?? 'hotspot'));
  const title = work ? oneLine(spaced(riskMarks(work.risk, PLAIN), workTitle(work, PLAIN))) : plain(entry.title);
  const sentence = width >= WIDE && work?.kind === 'problem' ? plain(entry.text) : '';
  return [
    ...withNote(label, ENTRY_COLUMN, palette.bold(title), palette.dim(count(work?.count ?? 1, 'place')), width),
    ...hanging('', ENTRY_COLUMN, [sentence], width),
    // A path is never broken, so that it can be clicked.
    ' '.repeat(ENTRY_COLUMN) + palette.cyan(visible(oneLine(placeLabel(entry.at)))),
  ];
}

function closingLines(review: Review, given: string | undefined, { cyan, dim, yellow }: Palette, width: number): readonly string[] {
  // A command ends its line and is never broken, so that it can be copied.
  const withCommand = (lead: string, command: string): string =>
    `${wrap(lead, width)}${lead.length + command.length < width ? ' ' : '\n'}${cyan(visible(command))}`;
  const { words, step = '' } = notFollowed(review, PLAIN) ?? {};
  const describe = /`(fallacies [^`]+)`/.exec(step)?.[1];
  const page = hasConclusion(review) ? "The full page, with the reviewer's conclusion:" : 'The full page:';
  return [
    words && wrap(yellow(`Not followed: ${words}`), width),
    describe ? withCommand('Describe them:', describe) : step && wrap(`${step.replaceAll('`', '')}.`, width),
    wrap(dim(LIMITS), width),
    withCommand(page, spaced(commandFor(review, 'review'), given, '-o review.html')),
  ].flatMap((line) => (line === undefined || line === '' ? [] : line));
}
