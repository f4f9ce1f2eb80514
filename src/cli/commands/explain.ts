import { Option, type Command } from 'commander';
import { InputError } from '../../input-error.ts';
import type { Session } from '../session.ts';

const HELP = `
Examples:
  fallacies explain require-timeout
  fallacies explain ioredis
  fallacies explain --finding src/orders.ts:42
  fallacies explain --finding 3f9a1c packages/api
  fallacies explain --file src/orders.ts`;

export function addExplain(program: Command, session: Session): void {
  program
    .command('explain')
    .description('print the page of a rule, what is known of a library and why it is believed, the whole way to a finding, or what was made of a file')
    .argument('[name]', 'id of a rule, or name of a package; with --finding, a path of the repository')
    .option('--finding <id>', 'a finding of this repository, by its fingerprint or place: every step that leads to it, with its code')
    .addOption(new Option('--file <path>', 'a file of this repository: its context and why, and the verdict on each of its sites').conflicts('finding'))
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
      if (name === undefined) throw new InputError('say what to explain: a rule, a library, --file with a path, or --finding with a place such as src/a.ts:12');
      const { explain } = await import('../explain/explain.ts');
      await session.io.stdout.write(explain(name));
    });
}
