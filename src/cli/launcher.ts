/** How a printed command starts this program. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { installedFile, relative } from '../discover/index.ts';
import { LAUNCHER } from '../report/index.ts';
import { shellWord } from './shell-word.ts';

/** The words before a command's name, for a shell in `cwd`. A package that a project installs is not on the `PATH`. */
export function launcherIn(cwd: string): string {
  // Yarn's Plug'n'Play has no node_modules for npx to search.
  if ('pnp' in process.versions) return 'yarn fallacies';
  const [project = '', inside] = installedFile('package.json').split(`${path.sep}node_modules${path.sep}`);
  const needsPrefix = inside !== undefined && hasCommand(project) && !isInstalledAbove(cwd);
  return needsPrefix ? `npx --no-install --prefix ${shellWord(relative(cwd, project))} fallacies` : LAUNCHER;
}

/** npx searches only upwards. */
function isInstalledAbove(directory: string): boolean {
  return hasCommand(directory) || (path.dirname(directory) !== directory && isInstalledAbove(path.dirname(directory)));
}

function hasCommand(directory: string): boolean {
  return existsSync(path.join(directory, 'node_modules/.bin/fallacies'));
}
