import { Option, type Command } from 'commander';
import type { Session } from '../session.ts';
import type { GuidePart } from '../skill/guide.ts';

const HELP = `
Writes distributed-systems-review/SKILL.md into .agents/skills and .claude/skills, in the root of the repository. Commit both.
They tell the agent to run --print, so it always gets the guide of the installed version.
A file that this command did not write, or that was edited since, is never replaced.`;

/** Adds `fallacies skill`. */
export function addSkill(program: Command, { io }: Session): void {
  program
    .command('skill')
    .description('install the guide with which a coding agent finds the bugs that the rules miss')
    .argument('[path]', 'the repository (default: ".")')
    .addOption(new Option('--print [part]', 'print the guide, and write nothing').choices(['guide', 'recording', 'update']).preset('guide'))
    .addHelpText('after', HELP)
    .action(async (path: string | undefined, { print }: { readonly print?: GuidePart }) => {
      if (print !== undefined) return (await import('../skill/guide.ts')).printGuide(print, path, io);
      const { installSkill } = await import('../skill/install-skill.ts');
      await installSkill(path, io);
    });
}
