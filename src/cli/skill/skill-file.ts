/** The text of the installed skill. It only points to the guide, so an upgrade of the package needs no new installation. */
import { hash } from 'node:crypto';
import { readGuide } from './guide.ts';
import { withLocalCommands } from './local-commands.ts';

export const SKILL_NAME = 'distributed-systems-review';

const BODY = `
# Distributed-systems review

Print the guide of the installed version of \`fallacies\`, read all of it, and follow it to the end:

\`\`\`sh
npx --no-install fallacies skill --print
\`\`\`

Run this at the repository's root. If the package is missing, ask the user to install the repository's dependencies.
Do not download a package of that name.
`;

const SIGNATURE = /<!-- Written by `fallacies skill`: ([0-9a-f]{16}) -->/;

/** The whole `SKILL.md`. Its last line has a digest of the rest. */
export function skillText(root: string): string {
  const text = readGuide('guide').frontMatter.replace(/^name: .*/m, `name: ${SKILL_NAME}`) + withLocalCommands(BODY, root);
  return `${text}\n<!-- Written by \`fallacies skill\`: ${digestOf(text)} -->\n`;
}

/** Whether some version of this command wrote the text, and nobody has edited it since. */
export function isUneditedSkill(text: string): boolean {
  return SIGNATURE.exec(text)?.[1] === digestOf(text.replace(SIGNATURE, ''));
}

/** Ignores white space, which git and formatters change. */
function digestOf(text: string): string {
  return hash('sha256', text.replace(/\s+/g, '')).slice(0, 16);
}
