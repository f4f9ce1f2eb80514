import { existsSync } from 'node:fs';
import path from 'node:path';
import { createFileHost } from '../../discover/index.ts';
import { visible } from '../../report/index.ts';
import { gitPrefix } from '../check/git.ts';
import { shellWord } from '../shell-word.ts';

/** Adapts a text for agents to this repository: it names the directory to work in, and its commands find the package from there. */
export function withLocalCommands(text: string, root: string): string {
  const installed = installedBelow(root);
  const service = gitPrefix(root);
  return text
    .replaceAll('npx --no-install', (npx) => (installed === undefined ? npx : `${npx} --prefix ${visible(shellWord(`./${installed}`))}`))
    .replaceAll("at the repository's root", (words) => (service === '' ? words : `in the repository's \`${visible(service)}\` directory`));
}

/** The directory in which the package is installed, if npx needs it: npx searches only upwards. */
function installedBelow(root: string): string | undefined {
  const hasCommand = (directory: string): boolean => existsSync(path.join(root, directory, 'node_modules/.bin/fallacies'));
  if (hasCommand('.')) return undefined;
  return createFileHost(root)
    .findManifests()
    .map((manifest) => path.posix.dirname(manifest))
    .find(hasCommand);
}
