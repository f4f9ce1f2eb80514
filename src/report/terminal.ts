import type { Finding, Severity } from '../../rules/finding.ts';
import type { Place, ReviewedHotspot } from '../../checklist/index.ts';
import type { CheckReport, UnknownSite } from './check-report.ts';
import { codeFrame } from './code-frame.ts';
import { byRank, findingsOf, fixFirst } from './fix-first.ts';
import { count } from './markdown-text.ts';
import { colourOf, createPalette, type Palette } from './palette.ts';
import { summaryLine } from './summary-line.ts';
import { visible } from './visible.ts';
import { wrap } from './wrap.ts';

export interface TerminalOptions {
  readonly colours: boolean;
  /** One line for each finding, without frames and without the closing line. */
  readonly quiet: boolean;
  /** The column to wrap at. Without it, or with `quiet`, lines are not wrapped. */
  readonly width?: number | undefined;
  /** The open hotspots, worst first. A report without findings shows the first of them. */
  readonly openHotspots?: readonly ReviewedHotspot[];
  /** The text of a file, for the frames. */
  readonly source: (path: string) => string | undefined;
}

const FIRST_HOTSPOTS = 3;

/** Findings for people: one block for each fix, unknown sites when asked for, the totals, and what to fix first. */
export function toTerminal(report: CheckReport, options: TerminalOptions): string {
  const { colours, quiet, width, openHotspots = [] } = options;
  const palette = createPalette(colours);
  const unknown = unknownLines(report.unknown);
  if (quiet) {
    const hotspots = (report.hotspots ?? []).map((hotspot) => hotspotLines(hotspot, palette).join('  '));
    const findings = report.causes.flatMap((cause) => findingsOf(cause, report));
    return [...findings.map((finding) => line(finding, palette)), ...hotspots, ...unknown].map((text) => `${text}\n`).join('');
  }
  const blocks = report.causes.map((cause) => block(findingsOf(cause, report), cause.shared, palette, options));
  if (report.hotspots) blocks.push(...hotspotBlocks(report.hotspots, palette, width));
  else if (blocks.length === 0) blocks.push(...openHotspots.slice(0, FIRST_HOTSPOTS).map((one) => hotspotBlock(one, palette, width)));
  if (unknown.length > 0) blocks.push([palette.bold('unknown'), ...unknown.map((text) => listItem(text, width))].join('\n'));
  const summary = summaryLine(report)
    .split('\n')
    .map((text) => wrap(text, width));
  return `${[...blocks, summary.join('\n'), ...fixFirstBlock(report, palette, width)].join('\n\n')}\n`;
}

function fixFirstBlock(report: CheckReport, palette: Palette, width: number | undefined): readonly string[] {
  const lines = fixFirst(report).map(({ finding, reason }, index) =>
    wrap(`  ${index + 1}. ${palette.underline(placeText(placeOf(finding)))}  ${finding.rule}  ${visible(reason)}`, width, '     '),
  );
  return lines.length === 0 ? [] : [[palette.bold('Fix first'), ...lines].join('\n')];
}

function line(finding: Finding, palette: Palette): string {
  return `${placeText(placeOf(finding))}  ${colourOf(finding.severity, palette)}  ${finding.rule}  ${visible(finding.message)}`;
}

const RANK: Readonly<Record<Severity, number>> = { critical: 0, high: 1, medium: 2, low: 3 };

/** The most severe finding of a group in full, then what differs in the others. */
function block(findings: readonly Finding[], shared: Place | undefined, palette: Palette, { source, width }: TerminalOptions): string {
  const sorted = [...findings].sort((a, b) => RANK[a.severity] - RANK[b.severity] || byRank(a, b));
  const [first, ...rest] = sorted;
  if (!first) return '';
  const text = source(first.location.path);
  const frame = text === undefined ? undefined : codeFrame(text, first.location, palette, width);
  const heading = `${palette.underline(placeText(placeOf(first)))}  ${colourOf(first.severity, palette)}  ${palette.bold(first.rule)}`;
  return [
    wrap(heading, width, '  '),
    wrap(`  ${visible(first.message)}`, width, '  '),
    ...(frame === undefined ? [] : ['', indent(frame), '']),
    ...relatedLines(first, palette).map((related) => listItem(related, width)),
    ...(rest.length === 0 ? [] : [listItem(palette.bold(othersHeading(rest, shared)), width)]),
    ...differences(rest, first, palette).map((other) => wrap(`    ${other}`, width, '      ')),
    ...nextSteps(sorted).map((step) => listItem(palette.dim(step), width)),
  ].join('\n');
}

const RELATED = 5;

function relatedLines({ related, location: { path, start } }: Finding, palette: Palette): readonly string[] {
  const shown = related
    .slice(0, RELATED)
    .map(({ location, message }) => `${placeText({ path: location.path, ...location.start })}  ${palette.dim(visible(message))}`);
  const more =
    related.length > RELATED
      ? [palette.dim(`and ${String(related.length - RELATED)} more: fallacies explain --finding ${visible(path)}:${String(start.line)}`)]
      : [];
  return [...new Set(shown), ...more];
}

function othersHeading(others: readonly Finding[], shared: Place | undefined): string {
  const hasCallers = shared !== undefined && others.some((finding) => placeText(placeOf(finding)) !== placeText(shared));
  return hasCallers ? `${others.length} more through ${placeText(shared)}:` : `${others.length} more to fix with it:`;
}

/** The place of each finding, with whatever its block does not already say. */
function differences(findings: readonly Finding[], head: Finding, palette: Palette): readonly string[] {
  const said = new Set(sentencesOf(head));
  return findings.map((finding) => {
    const isAlike = finding.rule === head.rule && finding.severity === head.severity;
    const labels = isAlike ? [] : [colourOf(finding.severity, palette), palette.bold(finding.rule)];
    const sentences = sentencesOf(finding);
    const unsaid = sentences.filter((sentence) => !said.has(sentence));
    // The first sentence names the call. The effect and the fix are printed once.
    for (const sentence of sentences.slice(1)) said.add(sentence);
    return [placeText(placeOf(finding)), ...labels, visible(unsaid.join(' '))].join('  ').trimEnd();
  });
}

function sentencesOf({ message }: Finding): readonly string[] {
  return message.split(/(?<=\.) (?=[A-Z])/);
}

function nextSteps(findings: readonly Finding[]): readonly string[] {
  const rulesOf = (some: readonly Finding[]): readonly string[] => [...new Set(some.map(({ rule }) => rule))];
  const fixable = findings.filter(({ suggestion }) => suggestion !== undefined);
  return [
    ...rulesOf(fixable).map((rule) => `Suggested edit: fallacies fix --rule ${rule} --dry-run`),
    ...rulesOf(findings).map((rule) => `Details: fallacies explain ${rule}`),
  ];
}

function listItem(text: string, width: number | undefined): string {
  return wrap(`  ${text}`, width, '    ');
}

function hotspotBlocks(hotspots: readonly ReviewedHotspot[], palette: Palette, width: number | undefined): readonly string[] {
  if (hotspots.length === 0) return ['No open hotspots.'];
  const blocks = hotspots.map((hotspot) => hotspotBlock(hotspot, palette, width));
  const advice = 'To settle one, add a fallacies-ignore comment, or answer its fingerprint under `hotspots` in design-review.yml.';
  return [...blocks, wrap(`${count(hotspots.length, 'hotspot')}. ${advice}`, width)];
}

function hotspotBlock(hotspot: ReviewedHotspot, palette: Palette, width: number | undefined): string {
  return hotspotLines(hotspot, palette)
    .map((text, index) => wrap(index === 0 ? text : `  ${text}`, width, '  '))
    .join('\n');
}

function hotspotLines(hotspot: ReviewedHotspot, palette: Palette): readonly string[] {
  const { rule, question, note, fingerprint } = hotspot;
  return [
    `${placeText(placeOf(hotspot))}  ${palette.cyan('hotspot')}  ${rule}`,
    visible(note === undefined ? question : `${question} ${note}`),
    palette.dim(fingerprint),
  ];
}

function unknownLines(unknown: readonly UnknownSite[] = []): readonly string[] {
  return unknown.map((site) => `${placeText(site)}  unknown  ${site.rule}  ${visible(site.reason)}`);
}

function placeOf({ location: { path, start } }: Pick<Finding, 'location'>): Place {
  return { path, line: start.line, column: start.column };
}

/** `src/a.ts:12:3`, as terminals and editors link it. */
function placeText({ path, line, column }: Place): string {
  return `${visible(path)}:${line}:${column}`;
}

function indent(text: string): string {
  return text
    .split('\n')
    .map((line) => (line === '' ? '' : `  ${line}`))
    .join('\n');
}
