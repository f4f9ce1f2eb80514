/** The last lines of `check` and `fix`: whether the run fails, and how to make it pass. */
import type { Finding, Severity } from '../../../rules/shared/core/finding.ts';
import { visible } from '../../base/visible.ts';
import { count } from '../markdown-text.ts';
import { createPalette, type Palette } from '../palette.ts';
import { wrap } from '../wrap.ts';
import { incompleteLines, notCheckedClause } from './incomplete.ts';
import { asArgument } from './terminal-text.ts';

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
  /** The paths to which `fix` must keep. */
  readonly paths: readonly string[];
  /** With several roots: the one in which to run the next steps. */
  readonly directory?: string;
  /** How many of the failing findings have an edit that is yet to be made. */
  readonly edits: { readonly safe: number; readonly unsafe: number };
  /** The options that make `fix` and `baseline` judge the same code by the same rules, each after a space. */
  readonly flags: string;
  /** There is no baseline yet, and no other way of leaving out old findings is in use. */
  readonly offersBaseline: boolean;
  /** For `fix`, whose findings are those that its edits leave. */
  readonly left?: 'left' | 'would be left';
}

interface VerdictOptions {
  readonly colours: boolean;
  readonly width: number | undefined;
}

export function toVerdict(outcome: Outcome, { colours, width }: VerdictOptions): string {
  const palette = createPalette(colours);
  const lines = verdictLines(outcome, palette);
  return lines.map((line) => `${wrap(line, width, '    ')}\n`).join('');
}

function verdictLines(outcome: Outcome, palette: Palette): readonly string[] {
  const { failing, otherFailures = [], directory = '', incomplete = 0 } = outcome;
  const reasons = [...(failing.length > 0 ? [failingText(outcome)] : []), ...otherFailures];
  if (reasons.length === 0 && incomplete === 0) return [`${palette.bold('Passed:')} ${passingText(outcome)}.`];
  if (reasons.length === 0) {
    return [`${palette.bold('Incomplete:')} ${passingText({ ...outcome, judgedNothing: false })}, but ${notCheckedClause(incomplete)}.`];
  }
  const steps = failing.length === 0 ? [] : [...fixStep(outcome), ...baselineStep(outcome)];
  return [
    `${palette.red('Failed:')} ${reasons.join(', and ')}.`,
    ...steps.map((step) => `  ${directory === '' ? '' : `In ${visible(directory)}, `}${step}`),
    ...incompleteLines(incomplete),
  ];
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

function fixStep({ failing, edits: { safe, unsafe }, flags, paths, isFiltered, isOfChanges }: Outcome): readonly string[] {
  if (safe + unsafe === 0) return [];
  const share = (closed: number): string => (failing.length === 1 ? 'it' : `${closed === failing.length ? 'all' : closed} of them`);
  const command = `\`fallacies fix${safe === 0 ? ' --unsafe' : ''}${flags}${paths.map((path) => ` ${visible(asArgument(path))}`).join('')}\``;
  const older = (isFiltered || isOfChanges) && paths.length === 0 ? ' Name a file to keep it from editing older findings elsewhere.' : '';
  const more = safe > 0 && unsafe > 0 ? `, or ${share(safe + unsafe)} with --unsafe` : '';
  const review = unsafe > 0 ? 'Unsafe edits can fail healthy calls, so preview them' : 'Preview the edits';
  return [`${command} can close ${share(safe || unsafe)}${more}. ${review} with --dry-run.${older}`];
}

function baselineStep({ failing, edits: { safe, unsafe }, flags, offersBaseline, left }: Outcome): readonly string[] {
  if (!offersBaseline && left !== undefined) return ['`fix` reads no baseline. `fallacies check` says whether any of them is new.'];
  if (!offersBaseline) return [];
  const accepted = safe + unsafe > 0 ? 'any that are left' : failing.length === 1 ? 'it' : 'them';
  return [`\`fallacies baseline${flags}\` accepts ${accepted}. Commit the file that it writes, and only new findings fail \`check\`.`];
}
