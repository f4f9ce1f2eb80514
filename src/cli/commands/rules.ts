import type { Command } from 'commander';
import { deliver } from '../deliver.ts';
import type { RuleListFormat } from '../explain/list-rules.ts';
import { formatOption, jsonOption } from '../formats.ts';
import { outputOption } from '../options.ts';
import type { Session } from '../session.ts';

export function addRules(program: Command, session: Session): void {
  program
    .command('rules')
    .description('list the rules: id, preset, severity')
    .addOption(formatOption(['terminal', 'json', 'md']).default('terminal'))
    .addOption(jsonOption())
    .addOption(outputOption())
    .action(async ({ format, output }: { readonly format: RuleListFormat; readonly output?: string }) => {
      const { listRules } = await import('../explain/list-rules.ts');
      await deliver(listRules(format), output, session.io);
    });
}
