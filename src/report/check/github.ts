import type { BranchPlace, ListedRisk } from '../../../checklist/index.ts';
import type { Finding, Severity } from '../../../rules/shared/core/finding.ts';
import type { CheckReport } from './check-report.ts';
import { incompleteLines } from './incomplete.ts';
import { closedLines, missingRisks, riskLevel, riskMessage, RISKS_RULE, shownAt } from './listed-risks.ts';
import { messageLines } from './message-lines.ts';
import { howToAnswer, placeLabel, placeMessage } from './new-places.ts';
import { printedId } from '../review/phrases.ts';
import { prefixPaths } from './prefix-paths.ts';
import { summaryLine } from './summary-line.ts';
import { visible } from '../../base/visible.ts';

const COMMANDS: Readonly<Record<Severity, string>> = { critical: 'error', high: 'error', medium: 'warning', low: 'notice' };
const MAX_RELATED = 5;
const MAX_UNCHECKED = 10;

/**
 * GitHub Actions workflow commands: one annotation for each finding that is not suppressed and each listed risk or place, then the summary.
 * `pathPrefix` leads from the git root to the analysed root.
 */
export function toGithub(report: CheckReport, pathPrefix: string): string {
  const { findings, places = [], reviewerRisks = [] } = prefixPaths(report, pathPrefix);
  const open = findings.filter(({ suppression }) => !suppression);
  // GitHub shows only the first few annotations of each level.
  const confirmed = reviewerRisks.filter(({ proposed }) => !proposed);
  const worstFirst = Object.keys(COMMANDS).flatMap((severity) => [
    ...open.filter((finding) => finding.severity === severity).map(annotation),
    ...confirmed.filter((risk) => risk.severity === severity).map(riskAnnotation),
  ]);
  const drafts = reviewerRisks.filter(({ proposed }) => proposed).map(riskAnnotation);
  const annotations = [
    ...uncheckedAnnotations(report, pathPrefix),
    ...incompleteAnnotations(report, pathPrefix),
    ...worstFirst,
    ...places.map(placeAnnotation),
    ...drafts,
  ];
  const closing = [...closedLines(report).map(visible), summaryLine(report), ...incompleteLines(report.summary.notCheckedInFull?.length)];
  return `${[...annotations, ...closing].join('\n')}\n`;
}

/** One for all files that were not checked in full, so that they cannot crowd out the findings. */
function uncheckedAnnotations({ summary: { notCheckedInFull: paths = [] } }: CheckReport, pathPrefix: string): readonly string[] {
  const named = paths.slice(0, MAX_UNCHECKED).map((path) => pathPrefix + path);
  const more = paths.length > named.length ? [`and ${paths.length - named.length} more`] : [];
  return incompleteLines(paths.length).map((line) => command('warning', { title: 'fallacies/incomplete' }, [line, ...named, ...more]));
}

function incompleteAnnotations(report: CheckReport, pathPrefix: string): readonly string[] {
  const missing = missingRisks(report);
  if (!missing) return [];
  return [command('warning', { file: pathPrefix + missing.path, line: missing.line, title: 'fallacies/incomplete' }, [missing.message])];
}

function annotation(finding: Finding): string {
  const {
    rule,
    severity,
    location: { path, start, end },
    related,
  } = finding;
  const properties = {
    file: path,
    line: start.line,
    endLine: end.line,
    // Columns are accepted only within one line.
    ...(start.line === end.line && { col: start.column, endColumn: end.column }),
    title: `fallacies/${rule} (${severity})`,
  };
  // The job log shows the message without the properties, so it repeats the location.
  const [headline = '', ...advice] = messageLines(finding);
  const evidence = related.slice(0, MAX_RELATED).map(({ location, message }) => `${location.path}:${location.start.line}: ${message}`);
  const lines = [`${path}:${start.line}: ${headline}`, ...advice, ...evidence, `More: fallacies explain ${rule}`];
  return command(COMMANDS[severity], properties, lines);
}

function riskAnnotation(risk: ListedRisk): string {
  const { path, line, endLine = line } = shownAt(risk);
  const properties = { file: path, line, endLine, title: `fallacies/${RISKS_RULE} (${risk.severity})` };
  const lines = [`${path}:${line}: ${riskMessage(risk)}`, `Recorded as ${risk.id} at ${risk.entry.path}:${risk.entry.line}`];
  return command(riskLevel(risk) === 'note' ? 'notice' : 'warning', properties, lines);
}

function placeAnnotation(place: BranchPlace): string {
  const { path, line } = place.at;
  const properties = { file: path, line, title: `fallacies/${placeLabel(place)}-place (guideline ${place.guideline})` };
  return command('notice', properties, [`${path}:${line}: ${placeMessage(place)}`, howToAnswer(place, printedId(place.id))]);
}

function command(level: string, properties: Readonly<Record<string, string | number>>, lines: readonly string[]): string {
  const written = Object.entries(properties).map(([name, value]) => `${name}=${escapeProperty(String(value))}`);
  return `::${level} ${written.join(',')}::${lines.map(escapeLine).join('%0A')}`;
}

function escapeLine(text: string): string {
  return visible(text).replaceAll('%', '%25');
}

function escapeProperty(text: string): string {
  return escapeLine(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
