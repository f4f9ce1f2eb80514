/** Under `configs.check`: what to hand to ESLint, so that it fails exactly when `fallacies check` does. */
import { covers, type DisabledRange } from './disable-comments.ts';
import { THRESHOLDS, type Threshold } from './lint-settings.ts';
import type { Report } from './question.ts';

/** ESLint has one level for all reports of a rule, so findings that must only warn are reported by this one. */
export const BELOW_THRESHOLD = 'below-threshold';

export function gatedReports(found: readonly Report[], disabled: readonly DisabledRange[], failOn: Threshold): readonly Report[] {
  // ESLint drops these, and sees its disable comments in use.
  const covered = found.filter((report) => disabled.some((range) => covers(range, report)));
  const open = found.filter(({ isBaselined, isDisabled }) => !isBaselined && !isDisabled);
  const fails = ({ severity }: Report): boolean => THRESHOLDS.indexOf(severity) >= THRESHOLDS.indexOf(failOn);
  return [...covered, ...open.map((report) => (fails(report) ? outside(disabled, report) : asWarning(report)))];
}

function asWarning(report: Report): Report {
  const { rule, severity } = report;
  return { ...report, rule: BELOW_THRESHOLD, messageId: 'finding', data: { rule, severity } };
}

/** `check` ignores an `eslint-disable` that names no rule. ESLint shows such a finding only ahead of the disabled range. */
function outside(disabled: readonly DisabledRange[], report: Report, line = report.location.start.line): Report {
  const range = disabled.find((candidate) => covers(candidate, report));
  if (range === undefined) return report;
  const start = { ...report.location.start, line: range.start.line, column: 0 };
  const location = { ...report.location, start, end: start };
  const data = { line: String(line) };
  return outside(disabled, { ...report, location, messageId: 'blanketDisable', data }, line);
}
