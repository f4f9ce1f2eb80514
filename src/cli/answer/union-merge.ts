import { ANSWERS_FILE, findAnswersFile } from '../../api/answers-file.ts';
import { InputError } from '../../base/input-error.ts';
import { git } from '../check/git.ts';
import type { Io } from '../io.ts';

/** A union merge keeps the lines of both branches, so it restores what one of them deleted next to a change of the other. */
export async function warnOfUnionMerge(root: string, io: Io): Promise<void> {
  const name = findAnswersFile(root) ?? ANSWERS_FILE;
  if (mergeAttribute(root, name, io) !== 'union') return;
  await io.stderr.write(
    `warning: ${name} has the git attribute merge=union, so a merge can undo a decision without a conflict. ` +
      `Remove the attribute, or add the line \`${name} merge=text\` after it, in .gitattributes or .git/info/attributes.\n`,
  );
}

function mergeAttribute(root: string, name: string, { env }: Io): string | undefined {
  try {
    return git(root, ['check-attr', '-z', 'merge', '--', name], env).stdout.split('\0')[2];
  } catch (error) {
    // `answer` works without git.
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
