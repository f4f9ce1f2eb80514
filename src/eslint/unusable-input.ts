/** Turns broken settings or a broken baseline into one report, since an exception would end all of ESLint's rules. */
import type { TSESLint } from '@typescript-eslint/utils';
import { rules as registry } from '../../rules/registry.ts';
import { InputError } from '../base/input-error.ts';
import { escapeLogCommands } from '../base/log-commands.ts';
import { severityOf } from './configs.ts';
import { disabledRanges } from './disable-comments.ts';
import { stoppedRules } from './file-analysis.ts';
import { FAIL_ON_SETTING } from './lint-settings.ts';
import { visibleData } from './message-data.ts';

type RuleContext = Readonly<TSESLint.RuleContext<string, readonly [object?]>>;

/** The message that a rule needs for `onProgram`. */
export const UNUSABLE_INPUT = { unusableInput: 'fallacies did not check this file: {{problem}}' } as const;

const FILE_START = { line: 1, column: 0 } as const;
const ERROR_RULES: ReadonlySet<string> = new Set(registry.filter((rule) => severityOf(rule) === 'error').map(({ id }) => id));

/** Runs a rule once for the file. Under `configs.check` bad input still throws, which gives the exit code of `fallacies check`. */
export function onProgram(rule: string, context: RuleContext, run: () => void): TSESLint.RuleListener {
  return {
    Program(): void {
      try {
        run();
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        if (context.settings[FAIL_ON_SETTING] !== undefined) throw new InputError(escapeLogCommands(error.message));
        reportProblem(rule, context, error);
      }
    },
  };
}

function reportProblem(rule: string, context: RuleContext, { message }: InputError): void {
  const { sourceCode } = context;
  const data = visibleData({ problem: message.replaceAll(/\p{Cc}/gu, ' ') });
  // ESLint drops these reports. Without them, `--fix` would delete the disable comments as unused.
  const places = disabledRanges(sourceCode, [rule]).flatMap(({ start }) => (start.line > sourceCode.lines.length ? [] : [start]));
  if (rule === (reporterIn(context) ?? rule)) places.push(FILE_START);
  for (const start of places) context.report({ messageId: 'unusableInput', data, loc: { start, end: start } });
}

/** A rule cannot see its level, so this prefers one that our configs make an error. */
function reporterIn(context: RuleContext): string | undefined {
  const audible = stoppedRules(context).filter((id) =>
    disabledRanges(context.sourceCode, [id]).every(({ start }) => start.line > FILE_START.line || start.column > FILE_START.column),
  );
  return audible.find((id) => ERROR_RULES.has(id)) ?? audible[0];
}
