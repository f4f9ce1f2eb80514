import { covers, disabledRanges, type DisabledRange } from './disable-comments.ts';
import { gatedReports } from './gate.ts';
import { setupOf, type Setup } from './lint-settings.ts';
import { lintedFile, type LintContext } from './linted-file.ts';
import { answer, type Question, type Report } from './question.ts';
import { refreshIfDue } from './workspaces.ts';

/**
 * What to hand to ESLint for a file. `eslint --fix` deletes a disable comment that suppresses nothing, so a finding
 * under such a comment is handed over even where it would not be shown without it.
 */
export function reportsFor(context: LintContext, given: Setup['given']): readonly Report[] {
  const file = lintedFile(context);
  const question: Question = { file, setup: setupOf(given, context.settings, file) };
  refreshIfDue(question, 'findings');
  const disabled = disabledRanges(context.sourceCode, Object.keys(question.setup.given));
  const found = answer(question);
  if (question.setup.failOn !== undefined) return gatedReports(found, disabled, question.setup.failOn);
  return found.filter((report) => !report.isBaselined || isCovered(report, disabled));
}

function isCovered(report: Report, ranges: readonly DisabledRange[]): boolean {
  return ranges.some((range) => covers(range, report));
}
