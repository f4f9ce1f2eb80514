/** The last lines of `check` and `fix`: whether the run fails, and how to make it pass. */
import type { Finding, Severity } from '../../../rules/shared/core/finding.ts';
import { visible } from '../../base/visible.ts';
import { count } from '../markdown-text.ts';
import { createPalette } from '../palette.ts';
import { wrap } from '../wrap.ts';
import { bySeverity } from './entries.ts';
import { incompleteLines, notCheckedClause } from './incomplete.ts';
import { stepsFor, type Step, type WaysOut } from './ways-out.ts';

export interface Outcome {
  readonly failOn: Severity | 'never';
  /** The findings that reach `failOn`. */
  readonly failing: readonly Finding[];
  /** Why else the run fails, as clauses. */
  readonly otherFailures?: readonly string[];
  readonly judgedNothing?: boolean;
  /** How many files were not checked in full. */
  readonly incomplete?: number | undefined;
  /** Old findings were left out. */
  readonly isFiltered?: boolean;
  /** Only changed files were reported. */
  readonly isOfChanges?: boolean;
  /** The commands for some or all of the failing findings. */
  readonly waysOut: (findings: readonly Finding[]) => WaysOut;
  /** For `fix`, whose findings are those that its edits leave. */
  readonly left?: 'left' | 'would be left';
}

interface VerdictOptions {
  readonly colours: boolean;
  readonly width: number | undefined;
}

export interface Verdict {
  readonly word: 'Passed' | 'Incomplete' | 'Failed';
  /** Completes the sentence that the word begins. */
  readonly clause: string;
  readonly steps: readonly Step[];
}

export function toVerdict(outcome: Outcome, { colours, width }: VerdictOptions): string {
  const palette = createPalette(colours);
  const { word, clause, steps } = verdictOf(outcome);
  const wrapped = (line: string, indent = '    '): string => wrap(line, width, indent);
  return [
    wrapped(`${(word === 'Failed' ? palette.red : palette.bold)(`${word}:`)} ${clause}.`),
    ...steps.flatMap(({ text, code }) => [wrapped(`  ${visible(text)}`, '  '), ...code.map((line) => `    ${visible(line)}`)]),
    ...(word === 'Failed' ? incompleteLines(outcome.incomplete) : []).map((line) => wrapped(line)),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

export function verdictOf(outcome: Outcome): Verdict {
  const { failing, otherFailures = [], incomplete = 0, waysOut } = outcome;
  const reasons = [...(failing.length > 0 ? [failingText(outcome)] : []), ...otherFailures];
  if (reasons.length > 0) {
    const steps = failing.length === 0 ? [] : stepsFor(failing.toSorted(bySeverity), waysOut(failing));
    return { word: 'Failed', clause: reasons.join(', and '), steps };
  }
  if (incomplete === 0) return { word: 'Passed', clause: passingText(outcome), steps: [] };
  const clause = `${passingText({ ...outcome, judgedNothing: false })}, but ${notCheckedClause(incomplete)}`;
  return { word: 'Incomplete', clause, steps: [] };
}

function levelOf(failOn: Outcome['failOn']): string {
  return failOn === 'critical' ? 'critical severity' : `${failOn} severity or higher`;
}

function failingText({ failing: { length }, failOn, left }: Outcome): string {
  const findings = `${count(length, 'finding')} of ${levelOf(failOn)}`;
  if (left === undefined) return `${findings} ${length === 1 ? 'fails' : 'fail'} the run`;
  return `${findings} ${left === 'left' ? `${length === 1 ? 'is' : 'are'} left` : left}`;
}

function passingText({ failOn, left, judgedNothing, isFiltered, isOfChanges }: Outcome): string {
  if (judgedNothing) return 'no file was judged, so nothing could fail the run';
  if (failOn === 'never') return 'no finding fails a run with --fail-on never';
  const found = isOfChanges ? 'was found in the changed files' : 'was found';
  return `no ${isFiltered ? 'new ' : ''}finding of ${levelOf(failOn)} ${left === undefined ? found : left === 'left' ? 'is left' : left}`;
}
