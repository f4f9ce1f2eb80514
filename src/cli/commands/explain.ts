import { Option, type Command } from 'commander';
import { InputError } from '../../base/input-error.ts';
import type { Session } from '../session.ts';

const HELP = `
Examples:
  fallacies explain require-timeout
  fallacies explain ioredis
  fallacies explain @acme/messaging
  fallacies explain --finding src/orders.ts:42
  fallacies explain --finding 3f9a1c packages/api
  fallacies explain src/orders.ts`;

export function addExplain(program: Command, session: Session): void {
  program
    .command('explain')
    .description('explain a rule, a library, a finding or the results for a file')
    .argument('[name]', 'a rule id, package name, file or file:line; with --finding, a path to search')
    .option('--finding <id>', 'show all evidence for a finding, given its fingerprint or file:line')
    .addOption(new Option('--file <path>', 'show how a file was classified, and every verdict in it').conflicts('finding'))
    .addHelpText('after', HELP)
    .action(async (name: string | undefined, { finding, file }: { readonly finding?: string; readonly file?: string }) => {
      if (file !== undefined) {
        if (name !== undefined) throw new InputError(`explain either '${name}' or --file ${file}`);
        const { explainFile } = await import('../explain/explain-file.ts');
        await explainFile(file, session);
        return;
      }
      if (finding !== undefined) {
        const { explainFinding } = await import('../explain/explain-finding.ts');
        await explainFinding(finding, name === undefined ? [] : [name], session);
        return;
      }
      if (name === undefined)
        throw new InputError(
          'say what to explain: a rule, a library, --file with a path, or --finding with a location such as src/a.ts:12',
        );
      const { explainName } = await import('../explain/explain-name.ts');
      await explainName(name, session);
    });
}
