/** The last lines of `check` and `fix`: whether the run fails, and how to make it pass. */
import type { Finding, Severity } from '../../../rules/shared/core/finding.ts';
import { visible } from '../../base/visible.ts';
import { count } from '../markdown-text.ts';
import { createPalette } from '../palette.ts';
import { wrap } from '../wrap.ts';
import { bySeverity } from './entries.ts';
import { incompleteClause, incompleteSteps, type Incomplete } from '../incomplete.ts';
import { stepsFor, type Step, type WaysOut } from './ways-out.ts';

export interface Outcome {
  readonly failOn: Severity | 'never';
  /** The findings that reach `failOn`. */
  readonly failing: readonly Finding[];
  /** Why else the run fails, as clauses. */
  readonly otherFailures?: readonly string[];
  readonly judgedNothing?: boolean;
  /** Why no file was judged, in sentences, where the verdict is to say it. */
  readonly whyEmpty?: string | undefined;
  readonly incomplete?: Incomplete | undefined;
  /** Old findings were left out. */
  readonly isFiltered?: boolean;
  /** Only changed files were reported. */
  readonly isOfChanges?: boolean;
  /** `fix` was given some paths or lines, and says nothing of the others. */
  readonly isOfGivenPaths?: boolean;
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
  readonly word: 'Passed' | 'Nothing to check' | 'Incomplete' | 'Failed';
  /** Completes the sentence that the word begins. */
  readonly clause: string;
  readonly steps: readonly Step[];
}

export function toVerdict(outcome: Outcome, options: VerdictOptions): string {
  return printVerdicts(withReason(verdictsOf(outcome), outcome), options);
}

function withReason(verdicts: readonly Verdict[], { whyEmpty }: Outcome): readonly Verdict[] {
  const last = verdicts.at(-1);
  if (whyEmpty === undefined || last === undefined) return verdicts;
  return verdicts.with(-1, { ...last, steps: [{ text: whyEmpty.charAt(0).toUpperCase() + whyEmpty.slice(1), code: [] }, ...last.steps] });
}

export function printVerdicts(verdicts: readonly Verdict[], { colours, width }: VerdictOptions): string {
  const palette = createPalette(colours);
  return verdicts
    .flatMap(({ word, clause, steps }) => [
      wrap(`${(word === 'Failed' || word === 'Incomplete' ? palette.red : palette.bold)(`${word}:`)} ${clause}.`, width, '    '),
      ...steps.flatMap(({ text, code }) => [wrap(`  ${visible(text)}`, width, '  '), ...code.map((line) => `    ${visible(line)}`)]),
    ])
    .map((line) => `${line}\n`)
    .join('');
}

/** One verdict, or two if a run fails and is also incomplete. */
export function verdictsOf(outcome: Outcome): readonly Verdict[] {
  const { failing, otherFailures = [], incomplete, judgedNothing, waysOut } = outcome;
  const reasons = [...(failing.length > 0 ? [failingText(outcome)] : []), ...otherFailures];
  const steps = failing.length === 0 ? [] : stepsFor(failing.toSorted(bySeverity), waysOut(failing));
  const failed: readonly Verdict[] = reasons.length === 0 ? [] : [{ word: 'Failed', clause: reasons.join(', and '), steps }];
  if (incomplete !== undefined) return [...failed, incompleteVerdict(incomplete)];
  if (failed.length > 0) return failed;
  if (judgedNothing) return [{ word: 'Nothing to check', clause: 'this run has no file that the rules apply to', steps }];
  return [{ word: 'Passed', clause: passingText(outcome), steps }];
}

export function incompleteVerdict(incomplete: Incomplete): Verdict {
  return { word: 'Incomplete', clause: incompleteClause(incomplete), steps: incompleteSteps(incomplete) };
}

function levelOf(failOn: Outcome['failOn']): string {
  return failOn === 'critical' ? 'critical severity' : `${failOn} severity or higher`;
}

function failingText({ failing: { length }, failOn, left }: Outcome): string {
  const findings = `${count(length, 'finding')} of ${levelOf(failOn)}`;
  if (left === undefined) return `${findings} ${length === 1 ? 'fails' : 'fail'} the run`;
  return `${findings} ${left === 'left' ? `${length === 1 ? 'is' : 'are'} left` : left}`;
}

function passingText({ failOn, left, isFiltered, isOfChanges, isOfGivenPaths }: Outcome): string {
  if (failOn === 'never') return 'no finding fails a run with --fail-on never';
  const verb = left === undefined ? 'was found' : left === 'left' ? 'is left' : left;
  const where = isOfChanges ? ' in the changed files' : isOfGivenPaths ? ' in the code that you named. The rest may still have some' : '';
  return `no ${isFiltered ? 'new ' : ''}finding of ${levelOf(failOn)} ${verb}${where}`;
}
