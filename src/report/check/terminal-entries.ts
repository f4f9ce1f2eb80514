/** The findings of the terminal report: one entry for each fix. */
import type { Place } from '../../../checklist/index.ts';
import type { Finding, Severity, TimeoutGroup } from '../../../rules/finding.ts';
import type { CheckReport } from './check-report.ts';
import { codeFrame } from './code-frame.ts';
import { byRank, findingsOf, SHORT_REPORT } from './fix-first.ts';
import { colourOf, type Palette } from '../palette.ts';
import { groupBy } from '../group-by.ts';
import { listItem, placeOf, placeText } from './terminal-text.ts';
import { timeoutEntries, type TimeoutEntry, MIN_FINDINGS } from './timeout-entries.ts';
import { visible } from '../visible.ts';
import { wrap } from '../wrap.ts';

export interface EntryOptions {
  /** The column to wrap at. Without it, lines are not wrapped. */
  readonly width?: number | undefined;
  /** The text of a file, for the frames. */
  readonly source: (path: string) => string | undefined;
  /** Print every entry in full, and do not join timeouts by library. */
  readonly long?: boolean | undefined;
  readonly timeoutGroups?: ReadonlyMap<Finding, TimeoutGroup>;
}

interface Printer extends EntryOptions {
  readonly palette: Palette;
  /** Frames show only the reported line. */
  readonly isDense: boolean;
  /** The explanations, fixes and next steps that are already printed, each with the finding that has it. */
  readonly printed: Map<string, Finding>;
}

type Worded = Pick<Finding, 'message' | 'what' | 'why' | 'fix'>;

const RANK: Readonly<Record<Severity, number>> = { critical: 0, high: 1, medium: 2, low: 3 };
const RELATED = 5;

export function terminalEntries(report: CheckReport, palette: Palette, options: EntryOptions): readonly string[] {
  const { long = false, timeoutGroups } = options;
  const timeouts = long || timeoutGroups === undefined ? [] : timeoutEntries(timeoutGroups);
  const joined = new Set(timeouts.flatMap(({ findings }) => findings));
  const isDense = !long && report.causes.flatMap(({ findings }) => findings).length > SHORT_REPORT;
  const printer: Printer = { ...options, palette, isDense, printed: new Map() };
  return [
    ...timeouts.map((entry) => timeoutLines(entry, printer)),
    ...report.causes.map((cause) => {
      const findings = findingsOf(cause, report).filter((finding) => !joined.has(finding));
      return causeLines(findings, cause.shared, long ? { ...printer, printed: new Map() } : printer);
    }),
  ].flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n')));
}

function worstFirst(findings: readonly Finding[]): readonly Finding[] {
  return findings.toSorted((a, b) => RANK[a.severity] - RANK[b.severity] || byRank(a, b));
}

/** The shared fix, one frame, the places that the fix covers, and then those that it must not. */
function timeoutLines({ library, packageDirectory, findings, fix, sections }: TimeoutEntry, printer: Printer): readonly string[] {
  const { palette, width } = printer;
  const [example] = worstFirst(sections[0]?.findings ?? []);
  if (example === undefined) return [];
  const scope = packageDirectory === '' ? '' : ` in ${packageDirectory}`;
  const title = `${findings.length} uses of ${library}${scope} have no timeout.`;
  const why = example.why !== undefined && isFirstPrint(example.why, example, printer) ? [example.why] : [];
  const paragraph = (text: string): string => wrap(`  ${visible(text)}`, width, '  ');
  const places = (group: readonly Finding[]): readonly string[] =>
    [...groupBy(group, ({ location }) => location.path).values()].map((inFile) =>
      wrap(`    ${inFile.map((finding) => labelledPlace(finding, example, palette)).join('  ')}`, width, '    '),
    );
  const helpers = findings.flatMap(({ messageId, related: [call] }) => (messageId === 'wrapper' && call ? placeText(placeOf(call)) : []));
  const shared = [...groupBy(helpers, (place) => place).values()]
    .filter(({ length }) => length >= MIN_FINDINGS)
    .sort((a, b) => b.length - a.length);
  const others = [...new Set(helpers)].filter((place) => !shared.some(([one]) => one === place));
  const leads = shared.map(
    (uses) => `${uses.length} go through ${uses[0]}: start with a default there, and keep longer limits for slow calls.`,
  );
  return [
    heading(example, printer),
    paragraph([title, ...leads, ...(fix === undefined ? [] : [fix])].join(' ')),
    ...why.map(paragraph),
    ...frameLines(example, printer),
    ...sections.flatMap((section) => [
      paragraph(section.heading),
      ...places(section.findings),
      ...(section.cautions.length === 0 ? [] : [wrap(`    Caution: ${visible(section.cautions.join('; '))}.`, width, '    ')]),
    ]),
    ...(others.length === 0 ? [] : [listItem(`Some go through your own code at ${others.join(', ')}`, width)]),
    ...nextSteps(findings, printer),
  ];
}

function labelledPlace(finding: Finding, head: Finding, palette: Palette): string {
  return placeText(placeOf(finding)) + (finding.severity === head.severity ? '' : ` (${colourOf(finding.severity, palette)})`);
}

/** The most severe finding of a group, then what differs in the others. */
function causeLines(findings: readonly Finding[], shared: Place | undefined, printer: Printer): readonly string[] {
  const { palette, width } = printer;
  const [first, ...rest] = worstFirst(findings);
  if (first === undefined) return [];
  const inEntry = new Set<string>();
  const difference = (finding: Finding): string => {
    const isAlike = finding.rule === first.rule && finding.severity === first.severity;
    const labels = isAlike ? [] : [colourOf(finding.severity, palette), palette.bold(finding.rule)];
    const parts = newParts(finding, inEntry, printer).filter((part) => part !== partsOf(first)[0]);
    return [placeText(placeOf(finding)), ...labels, visible(parts.join(' '))].join('  ').trimEnd();
  };
  return [
    heading(first, printer),
    wrap(`  ${visible(newParts(first, inEntry, printer).join(' '))}`, width, '  '),
    ...frameLines(first, printer),
    ...relatedLines(first, printer).map((related) => listItem(related, width)),
    ...(rest.length === 0 ? [] : [listItem(palette.bold(othersHeading(rest, shared)), width)]),
    ...rest.map((other) => wrap(`    ${difference(other)}`, width, '      ')),
    ...nextSteps([first, ...rest], printer),
  ];
}

/** A message without parts is one part. */
function partsOf({ message, what = message, why, fix }: Worded): readonly string[] {
  return [what, why, fix].filter((part) => part !== undefined);
}

/** The first part names the code and is always kept. A fix that an earlier entry gives becomes a reference, if that is much shorter. */
function newParts(finding: Finding, inEntry: Set<string>, printer: Printer): readonly string[] {
  return partsOf(finding).flatMap((part, index) => {
    if (index === 0) return part;
    if (inEntry.has(part)) return [];
    inEntry.add(part);
    if (isFirstPrint(part, finding, printer)) return part;
    if (part !== finding.fix) return [];
    const { path, start } = (printer.printed.get(part) ?? finding).location;
    const reference = `Fix as for ${path}:${start.line}.`;
    return 2 * reference.length < part.length ? reference : part;
  });
}

/** Also records the text as printed. */
function isFirstPrint(text: string, finding: Finding, { printed }: Printer): boolean {
  if (printed.has(text)) return false;
  printed.set(text, finding);
  return true;
}

function heading(finding: Finding, { palette, width }: Printer): string {
  const parts = [palette.underline(placeText(placeOf(finding))), colourOf(finding.severity, palette), palette.bold(finding.rule)];
  return wrap(parts.join('  '), width, '  ');
}

function frameLines({ location }: Finding, { source, palette, width, isDense }: Printer): readonly string[] {
  const text = source(location.path);
  const frame = text === undefined ? undefined : codeFrame(text, location, palette, width, isDense);
  if (frame === undefined) return [];
  const shown = isDense ? [frame] : ['', ...frame.split('\n'), ''];
  return shown.map((row) => (row === '' ? '' : `  ${row}`));
}

/** In a dense report, the places with the same note share a line. */
function relatedLines(finding: Finding, printer: Printer): readonly string[] {
  const { related } = finding;
  const { path, start } = finding.location;
  const { palette, isDense, long = false } = printer;
  // A note may be the whole message of another rule.
  const textOf = (note: Worded): string =>
    partsOf(note)
      .filter((part, index) => index === 0 || long || isFirstPrint(part, finding, printer))
      .join(' ');
  const groups = groupBy(related.slice(0, RELATED), (note) => (isDense ? '' : placeText(placeOf(note))) + note.message);
  const shown = [...groups.values()].map((notes) =>
    [...new Set(notes.map((note) => placeText(placeOf(note)))), palette.dim(visible(textOf(notes[0])))].join('  '),
  );
  if (related.length <= RELATED) return shown;
  return [...shown, palette.dim(`and ${related.length - RELATED} more: fallacies explain --finding ${visible(path)}:${start.line}`)];
}

function othersHeading(others: readonly Finding[], shared: Place | undefined): string {
  const hasCallers = shared !== undefined && others.some((finding) => placeText(placeOf(finding)) !== placeText(shared));
  return hasCallers ? `${others.length} more through ${placeText(shared)}:` : `${others.length} more to fix with it:`;
}

function editNote({ suggestion }: Finding): string {
  return suggestion?.note === undefined ? '' : ` (${visible(suggestion.note)})`;
}

function nextSteps(findings: readonly Finding[], printer: Printer): readonly string[] {
  const fixable = findings.filter(({ suggestion }) => suggestion !== undefined);
  return [
    ...fixable.map((finding) => [`Suggested edit: fallacies fix --rule ${finding.rule} --dry-run${editNote(finding)}`, finding] as const),
    ...findings.map((finding) => [`Details: fallacies explain ${finding.rule}`, finding] as const),
  ]
    .filter(([step, finding]) => isFirstPrint(step, finding, printer))
    .map(([step]) => listItem(printer.palette.dim(step), printer.width));
}
