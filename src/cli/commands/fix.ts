import type { Command } from 'commander';
import { presetOption } from '../check/rule-options.ts';
import type { FixOptions } from '../fix/run-fix.ts';
import { contextOption, failOnOption } from '../options.ts';
import type { Session } from '../session.ts';

const HELP = `
Adds jitter and error listeners. With --unsafe it also adds timeouts and backoff and passes signals on, because these
change when a call fails. An edit is kept only if a new analysis shows that it clears its finding and adds no type
error and no finding of medium severity or above. Suppressed findings are left alone.
Without a path it edits the whole repository, also from a subdirectory.
The exit code is decided by the findings that remain.

Examples:
  fallacies fix --dry-run
  fallacies fix .
  fallacies fix src/stock.js:12
  fallacies fix services/orders --rule require-timeout`;

/** Registers `fallacies fix`. */
export function addFix(program: Command, session: Session): void {
  program
    .command('fix')
    .description('apply the suggested edits')
    .argument('[paths...]', 'files, directories or globs to edit, or FILE:LINE for the findings that start there')
    .option('--rule <id>', 'fix this rule only; may be given several times', (id, ids?: string[]) => [...(ids ?? []), id])
    .option('--dry-run', 'print a diff and write nothing')
    .option('--unsafe', 'also add or correct timeouts, add backoff and pass signals on, which changes when calls fail')
    .addOption(presetOption())
    .addOption(contextOption())
    .addOption(failOnOption().default('medium'))
    .addHelpText('after', HELP)
    .action(async (paths: string[], options: FixOptions) => {
      const { runFix } = await import('../fix/run-fix.ts');
      session.exitCode = await runFix(paths, options, session);
    });
}
