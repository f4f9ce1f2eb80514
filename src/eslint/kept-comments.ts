/**
 * Keeps `eslint --fix` from deleting a disable comment for a rule that the settings turn on, but that `configs.check` could not list:
 * `settings.fallacies` turned it on, say, or ESLint started outside the repository. ESLint takes such a comment for unused.
 */
import { covers, disabledRanges, type DisabledRange } from './disable-comments.ts';
import { BELOW_THRESHOLD, type Setup } from './lint-settings.ts';
import type { LintContext } from './linted-file.ts';
import type { Report } from './question.ts';

/** One warning for each such comment that covers a finding. `--quiet` drops it, and also ESLint's own warning about the comment. */
export function keptComments(sourceCode: LintContext['sourceCode'], findings: readonly Report[], setup: Setup): readonly Report[] {
  const unlisted = findings.filter(({ rule }) => !(rule in setup.given) && setup.gate?.levels[rule] === undefined);
  if (unlisted.length === 0) return [];
  const ranges = disabledRanges(sourceCode, [...new Set(unlisted.map(({ rule }) => rule))]);
  return ranges.flatMap((range) => {
    const finding = unlisted.find((one) => range.isNamed && covers(range, one));
    return finding === undefined ? [] : [{ ...finding, ...atComment(range, finding, sourceCode.text), rule: BELOW_THRESHOLD }];
  });
}

function atComment({ rule, comment }: DisabledRange, { location }: Report, text: string): Partial<Report> {
  const [from, to] = comment.range;
  const start = { ...location.start, line: comment.loc.start.line, column: comment.loc.start.column + 1 };
  return {
    messageId: 'unlisted',
    data: { rule },
    location: { ...location, start, end: start },
    suggestion: undefined,
    // Of two fixes that overlap, ESLint applies the one that starts or ends first. This one changes nothing.
    fix: { start: from, end: to - 1, text: text.slice(from, to - 1) },
  };
}
