import type { Finding } from '../../../rules/shared/core/finding.ts';
import { groupBy } from '../../base/group-by.ts';
import type { CheckReport } from './check-report.ts';
import { byRank, findingsOf } from './entries.ts';
import { fixFirst } from './fix-first.ts';
import { messageLines } from './message-lines.ts';
import { closingSentence, riskMessage, riskTitle, shownAt } from './listed-risks.ts';
import { code, section, table, text } from '../markdown-text.ts';
import { placeLabel, placeMessage } from './new-places.ts';
import { shortId } from '../../base/short-id.ts';
import { withCodeSpans } from '../code-spans.ts';
import { summaryLine } from './summary-line.ts';
import { whyNew } from './untouched.ts';
import { verdictsOf, type Outcome, type Verdict } from './verdict.ts';

/** GitHub rejects a summary above 1 MiB. */
const MAX_ROWS = 100;
const MAX_CALLERS = 10;

/** The verdict, what to fix first, the totals, the causes, the risks and the warnings of a check, as Markdown. Cut to fit a CI job's page unless `complete`. */
export function toJobSummary(report: CheckReport, outcome: Outcome, { complete = false }: { readonly complete?: boolean } = {}): string {
  const [maxRows, maxCallers] = complete ? [Infinity, Infinity] : [MAX_ROWS, MAX_CALLERS];
  const warnings = report.warnings.map(({ path, line, message }) => [code(line === undefined ? path : `${path}:${line}`), text(message)]);
  const blocks = [
    ...verdictsOf(outcome).flatMap(verdictBlocks),
    ...fixFirstList(report),
    ...summaryLine(report).split('\n').filter(Boolean).reverse().map(text),
    ...firstRows(['Severity', 'Where', 'Rule', 'Finding'], causeRows(report, maxCallers), maxRows),
    ...firstRows(['Severity', 'Where', 'Rule', 'Carried over from'], carriedRows(report), maxRows),
    ...firstRows(['Where', 'Id', 'New hotspot (code for a person to judge)'], placeRows(report, 'new'), maxRows),
    ...firstRows(['Where', 'Id', 'Reopened hotspot (code for a person to judge)'], placeRows(report, 'reopened'), maxRows),
    ...firstRows(['Severity', 'Where', 'Id', 'Recorded risk'], riskRows(report), maxRows),
    ...firstRows(['Severity', 'Id', 'Risk that this change closes', 'Outcome'], closedRows(report), maxRows),
    ...firstRows(['Where', 'Warning'], warnings, maxRows),
  ];
  return `${section('## fallacies', ...blocks)}\n`;
}

function verdictBlocks({ word, clause, steps }: Verdict): readonly string[] {
  const items = steps.map((step) => `- ${[withCode(step.text), ...step.code.map(code)].join('<br>')}`);
  return [`**${word}:** ${text(clause)}.`, items.join('\n')];
}

function fixFirstList(report: CheckReport): readonly string[] {
  const items = fixFirst(report).map(
    ({ finding, reason }, index) => `${index + 1}. ${placeOf(finding)} ${text(`${finding.rule}: ${reason}`)}`,
  );
  return items.length === 0 ? [] : ['**Fix first**', items.join('\n')];
}

function carriedRows({ carriedOver = [] }: CheckReport): readonly (readonly string[])[] {
  return carriedOver.map(({ severity, rule, at, from }) => [
    severity,
    code(`${at.path}:${at.line}`),
    text(rule),
    code(`${from.path}:${from.line}`),
  ]);
}

/** One row for the findings of a cause that have the same advice, worst first. */
function causeRows(report: CheckReport, maxCallers: number): readonly (readonly string[])[] {
  return report.causes
    .flatMap((cause) => [...groupBy(findingsOf(cause, report).toSorted(byRank), adviceOf).values()])
    .map(([worst, ...others]) => ({ worst, others }))
    .sort((a, b) => byRank(a.worst, b.worst))
    .map(({ worst, others }) => [
      worst.severity,
      placeOf(worst),
      text(worst.rule),
      linesOf(worst).map(withCode).join('<br>') + sameCause(others, worst, maxCallers),
    ]);
}

function adviceOf(finding: Finding): string {
  const { fix = finding.message, notes = [] } = finding;
  return [fix, ...notes, whyNew(finding)].join('\n');
}

function linesOf(finding: Finding): readonly string[] {
  const [headline = '', ...advice] = messageLines(finding);
  const news = whyNew(finding);
  return [headline, ...(news === undefined ? [] : [`New: ${news}`]), ...advice];
}

function withCode(line: string): string {
  return withCodeSpans(line, { text, code });
}

function placeRows({ places = [] }: CheckReport, label: ReturnType<typeof placeLabel>): readonly (readonly string[])[] {
  return places
    .filter((place) => placeLabel(place) === label)
    .map((place) => [code(`${place.at.path}:${place.at.line}`), code(shortId(place.id)), withCode(placeMessage(place))]);
}

function riskRows({ reviewerRisks = [] }: CheckReport): readonly (readonly string[])[] {
  return reviewerRisks.map((risk) => {
    const { path, line } = shownAt(risk);
    return [risk.severity, code(`${path}:${line}`), text(risk.id), withCode(riskMessage(risk))];
  });
}

function closedRows({ closedRisks = [] }: CheckReport): readonly (readonly string[])[] {
  return closedRisks.map((risk) => [risk.severity, text(risk.id), withCode(riskTitle(risk)), withCode(closingSentence(risk))]);
}

function sameCause(others: readonly Finding[], worst: Finding, maxCallers: number): string {
  if (others.length === 0) return '';
  const places = others
    .slice(0, maxCallers)
    .map((other) => (other.rule === worst.rule ? placeOf(other) : `${placeOf(other)} (${text(other.rule)})`));
  const more = others.length > maxCallers ? ` and ${others.length - maxCallers} more` : '';
  return ` Fix with it: ${places.join(', ')}${more}.`;
}

function placeOf({ location }: Finding): string {
  return code(`${location.path}:${location.start.line}`);
}

function firstRows(head: readonly string[], rows: readonly (readonly string[])[], maxRows: number): readonly string[] {
  if (rows.length === 0) return [];
  return [table(head, rows.slice(0, maxRows)), rows.length > maxRows ? `${rows.length - maxRows} more are in the log.` : ''];
}
