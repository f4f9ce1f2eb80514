/** Words the ways to make a failing run pass: the fix, the ignore comment and the baseline. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { count } from '../markdown-text.ts';

/** The commands that apply to some failing findings. */
export interface WaysOut {
  /** `safe` and `unsafe` count the findings that have such an edit. */
  readonly fix?: { readonly command: string; readonly safe: number; readonly unsafe: number; readonly editsOthers: boolean } | undefined;
  readonly baseline?: { readonly command: string; readonly isNew: boolean } | undefined;
  /** After `fix`, which also counts the findings that the baseline accepts. */
  readonly check?: string | undefined;
  /** The run read the index. */
  readonly needsStaging?: boolean;
  /** Where the commands run, for a reader who did not start the run: a path from the git root. */
  readonly directory?: string;
}

/** A sentence, and the lines to copy. Those must not be wrapped. Neither is escaped yet. */
export interface Step {
  readonly text: string;
  readonly code: readonly string[];
}

const MAX_COMMENTS = 3;

/** `place` names the line of a finding that is shown somewhere else. */
export function stepsFor(findings: readonly Finding[], ways: WaysOut, place = 'its line'): readonly Step[] {
  const { fix, baseline, check, needsStaging = false, directory = '' } = ways;
  const isElsewhere = directory !== '' && (fix ?? baseline ?? check) !== undefined;
  return [
    ...(check === undefined ? [] : [{ text: '`fix` reads no baseline. To see whether any finding is new:', code: [check] }]),
    fixStep(findings.length, fix),
    ignoreStep(findings, place),
    ...(baseline === undefined ? [] : [baselineStep(findings.length, baseline)]),
    ...(isElsewhere ? [{ text: `Run the commands in ${directory}.`, code: [] }] : []),
    ...(needsStaging ? [{ text: 'Then stage what you changed.', code: [] }] : []),
  ];
}

function fixStep(findings: number, fix: WaysOut['fix']): Step {
  const byHand = `Fix ${findings === 1 ? 'it' : 'them'} as advised.`;
  if (fix === undefined) return { text: byHand, code: [] };
  const { command, safe, unsafe, editsOthers } = fix;
  const more = safe > 0 && unsafe > 0 ? `, or up to ${safe + unsafe} with --unsafe` : '';
  const others = editsOthers ? ', and may edit other findings too' : '';
  const review =
    unsafe > 0 ? 'Unsafe edits can fail healthy calls, so add --dry-run to preview them' : 'Add --dry-run to preview the edits';
  return {
    text: `${byHand} The command below closes up to ${count(safe || unsafe, 'finding')}${more}${others}. ${review}:`,
    code: [command],
  };
}

function ignoreStep(findings: readonly Finding[], place: string): Step {
  const rules = [...new Set(findings.map(({ rule }) => rule))];
  const comment = rules.length === 1 ? 'this comment' : 'such a comment for its rule';
  return {
    text: `If ${findings.length === 1 ? 'it' : 'one'} is wrong, harmless or old, put ${comment} above ${place}, with your reason:`,
    code: rules.slice(0, MAX_COMMENTS).map((rule) => `// fallacies-ignore-next-line ${rule} -- REASON`),
  };
}

function baselineStep(findings: number, { command, isNew }: NonNullable<WaysOut['baseline']>): Step {
  const accepted = isNew ? 'all current findings, so that only new ones fail' : `${findings === 1 ? 'it' : 'them'} for now`;
  return { text: `Or accept ${accepted}, and commit the file that this writes:`, code: [command] };
}
