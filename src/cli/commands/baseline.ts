import type { Command } from 'commander';
import type { BaselineOptions } from '../baseline/run-baseline.ts';
import { presetOption, ruleOption } from '../check/rule-options.ts';
import { cacheLocationOption, contextOption, noCacheOption } from '../options.ts';
import type { Session } from '../session.ts';

const HELP = `
Writes fallacies-baseline.json in the root of the repository. Commit it: check and ESLint then report only new findings,
and review still shows all. Use the same --preset, --rule and --context as for check. Entries of files and rules that
this run does not judge are kept.

Examples:
  fallacies baseline
  fallacies baseline --prune
  fallacies baseline src/orders`;

/** Registers `fallacies baseline`. */
export function addBaseline(program: Command, session: Session): void {
  program
    .command('baseline')
    .description('accept the current findings, so that only new ones are reported')
    .argument('[paths...]', 'accept the findings in these paths only')
    .option('--prune', 'remove the entries of findings that are gone, and add none')
    .addOption(presetOption())
    .addOption(ruleOption())
    .addOption(contextOption())
    .addOption(cacheLocationOption())
    .addOption(noCacheOption())
    .addHelpText('after', HELP)
    .action(async (paths: string[], options: BaselineOptions) => {
      const { runBaseline } = await import('../baseline/run-baseline.ts');
      await runBaseline(paths, options, session);
    });
}
