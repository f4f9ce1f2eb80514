import type { BranchPlace, ListedRisk } from '../json-parts.ts';
import type { Finding, Severity } from '../../../rules/shared/core/finding.ts';
import type { CheckReport } from './check-report.ts';
import { incompleteClause, incompleteSteps } from '../incomplete.ts';
import { closedLines, missingRisks, riskLevel, riskMessage, RISKS_RULE, shownAt } from './listed-risks.ts';
import { messageLines } from './message-lines.ts';
import { howToAnswer, placeLabel, placeMessage } from './new-places.ts';
import { shortId } from '../../base/short-id.ts';
import { prefixPaths } from './prefix-paths.ts';
import { summaryLine } from './summary-line.ts';
import { markedEvidence, whyNew } from './untouched.ts';
import { toVerdict, type Outcome } from './verdict.ts';
import { stepsFor, type Step, type WaysOut } from './ways-out.ts';
import { visible } from '../../base/visible.ts';

/** For a finding that does not fail the run. */
const COMMANDS: Readonly<Record<Severity, string>> = { critical: 'error', high: 'error', medium: 'warning', low: 'notice' };
const MAX_RELATED = 5;

/**
 * GitHub Actions workflow commands: one annotation for each finding that is not suppressed and each listed risk or place, then the summary and the verdict.
 * `pathPrefix` leads from the git root to the analysed root.
 */
export function toGithub(report: CheckReport, outcome: Outcome, pathPrefix: string, launcher: string): string {
  const { findings, places = [], reviewerRisks = [] } = prefixPaths(report, pathPrefix);
  const open = findings.filter(({ suppression }) => !suppression);
  const failing = new Map(outcome.failing.map((finding) => [finding.fingerprint, finding]));
  const annotate = (finding: Finding): string => {
    const fromRoot = failing.get(finding.fingerprint);
    return annotation(finding, fromRoot && outcome.waysOut([fromRoot]), launcher);
  };
  // GitHub shows only the first few annotations of each level.
  const confirmed = reviewerRisks.filter(({ proposed }) => !proposed);
  const worstFirst = Object.keys(COMMANDS).flatMap((severity) => [
    ...open.filter((finding) => finding.severity === severity).map(annotate),
    ...confirmed.filter((risk) => risk.severity === severity).map(riskAnnotation),
  ]);
  const drafts = reviewerRisks.filter(({ proposed }) => proposed).map(riskAnnotation);
  const annotations = [
    ...uncheckedAnnotations(outcome),
    ...incompleteAnnotations(report, pathPrefix),
    ...worstFirst,
    ...places.map((place) => placeAnnotation(place, launcher)),
    ...drafts,
  ];
  const closing = [...closedLines(report).map(visible), summaryLine(report)].filter(Boolean);
  return `${[...annotations, ...closing].join('\n')}\n${toVerdict(outcome, { colours: false, width: undefined })}`;
}

/** One for all files that were not checked in full, so that they cannot crowd out the findings. */
function uncheckedAnnotations({ incomplete, failOn }: Outcome): readonly string[] {
  if (incomplete === undefined) return [];
  const lines = [`Incomplete: ${incompleteClause(incomplete)}.`, ...incompleteSteps(incomplete).flatMap(stepLines)];
  return [command(failOn === 'never' ? 'warning' : 'error', { title: 'fallacies/incomplete' }, lines)];
}

function incompleteAnnotations(report: CheckReport, pathPrefix: string): readonly string[] {
  const missing = missingRisks(report);
  if (!missing) return [];
  return [command('warning', { file: pathPrefix + missing.path, line: missing.line, title: 'fallacies/incomplete' }, [missing.message])];
}

/** Only a finding that fails the run has `ways`. */
function annotation(finding: Finding, ways: WaysOut | undefined, launcher: string): string {
  const { rule, severity, location } = finding;
  // The job log shows the message without the properties, so it repeats the location.
  const place = `${location.path}:${location.start.line}`;
  const [headline = '', ...advice] = messageLines(finding);
  const news = whyNew(finding, place);
  const evidence = markedEvidence(finding)
    .slice(0, MAX_RELATED)
    .map(({ location: { path, start }, message }) => `${path}:${start.line}: ${message}`);
  const steps = ways === undefined ? [] : ['This finding fails the run.', ...stepsFor([finding], ways, place).flatMap(stepLines)];
  const lines = [`${place}: ${headline}`, ...(news === undefined ? [] : [`New: ${news}`]), ...advice, ...evidence, ...steps];
  const properties = { ...anchorOf(finding), title: `fallacies/${rule} (${severity})` };
  return command(ways === undefined ? COMMANDS[severity] : 'error', properties, [...lines, `More: ${launcher} explain ${rule}`]);
}

/** An annotation belongs where the reviewer of the change will look. */
function anchorOf({ location: { path, start, end }, untouched }: Finding): Readonly<Record<string, string | number>> {
  const [changed] = untouched?.changed ?? [];
  if (changed) return { file: changed.path, line: changed.line, endLine: changed.line };
  // Columns are accepted only within one line.
  return { file: path, line: start.line, endLine: end.line, ...(start.line === end.line && { col: start.column, endColumn: end.column }) };
}

function stepLines({ text, code }: Step): readonly string[] {
  return [text, ...code.map((line) => `  ${line}`)];
}

function riskAnnotation(risk: ListedRisk): string {
  const { path, line, endLine = line } = shownAt(risk);
  const properties = { file: path, line, endLine, title: `fallacies/${RISKS_RULE} (${risk.severity})` };
  const lines = [`${path}:${line}: ${riskMessage(risk)}`, `Recorded as ${risk.id} at ${risk.entry.path}:${risk.entry.line}`];
  return command(riskLevel(risk) === 'note' ? 'notice' : 'warning', properties, lines);
}

function placeAnnotation(place: BranchPlace, launcher: string): string {
  const { path, line } = place.at;
  const properties = { file: path, line, title: `fallacies/${placeLabel(place)}-place (guideline ${place.guideline})` };
  return command('notice', properties, [`${path}:${line}: ${placeMessage(place)}`, howToAnswer(place, shortId(place.id), launcher)]);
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
