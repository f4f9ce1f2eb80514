/** Finds the files that a package runs in production. */
import { directoryOf } from '../base/directory-of.ts';
import { remembering } from '../base/memoise-by-key.ts';
import type { ContextHost } from './host.ts';
import { fields } from './manifest.ts';
import { readNpmScripts, type NpmScripts } from './npm-scripts.ts';
import { NOT_A_SERVICE, readProcesses, type Process } from './processes.ts';

type Scripts = Readonly<Record<string, unknown>>;

/** The commands that manifests run in a package, given its directory and name. Their paths are relative to the package. */
export type DeployedCommands = (directory: string, name: unknown, counts?: (process: Process) => boolean) => readonly string[];

/** `start`, `start:mailer`, `worker`, `mail:worker`. `worker:status` only inspects one. */
const START_SCRIPT = /^start(?:$|[:-])|^(?:\w+[:-])?workers?(?::start|:prod)?$/;
/** `pnpm --filter mail`, `yarn workspace mail`, `cd apps/mail`. */
const SELECTS_PACKAGE = /(?:^|\s)(?:--filter|--workspace|--prefix|--cwd|--dir|-[wFC]|workspace|cd)[\s=]{1,9}([\w@./-]{1,200})/;
/** The usual places of a package in its image. */
const IMAGE_ROOT = /\s\/(?:usr\/src\/|home\/node\/|opt\/)?app\//g;

/** Reads the manifests beside a package and above it, each directory once. */
export function readDeployedCommands(host: ContextHost): DeployedCommands {
  const processesAt = remembering((directory) => readProcesses(host, directory));
  return (directory, name, counts = () => true) => {
    const commands = processesAt(directory)
      .filter((process) => counts(process) && !runsInSubpackage(host, directory, process))

      // A package's own Dockerfile is often built from the root.
      .flatMap(({ command }) =>
        directory === '' ? [command] : [command, inPackage({ command: unquoted(command) }, directory, name) ?? command],
      );
    for (let above = directory; above !== '';) {
      above = directoryOf(above);
      const prefix = above === '' ? '' : `${above}/`;
      for (const process of processesAt(above).filter(counts)) {
        const scripts = fields(fields(fields(host.readData(`${prefix}package.json`)).value).scripts);
        const reached = withScripts([process.command], runsInSubpackage(host, above, process) ? {} : scripts);
        commands.push(...reached.flatMap((command) => inPackage({ ...process, command }, directory.slice(prefix.length), name) ?? []));
      }
    }
    return commands.map((command) => unquoted(command).replace(IMAGE_ROOT, ' '));
  };
}

/** Its build context or working directory is a package below the manifest. */
function runsInSubpackage(host: ContextHost, directory: string, { directories = [] }: Process): boolean {
  return directories.some((path) => {
    const parts = ` ${path}`
      .replace(IMAGE_ROOT, '')
      .trim()
      .split('/')
      .filter((part) => part !== '.' && part !== '');
    if (parts.length === 0 || parts.includes('..') || /^\/app\/?$/.test(path)) return false;
    return host.isFile([directory, ...parts, 'package.json'].filter(Boolean).join('/'));
  });
}

/** The command as the package at `path` would write it, or undefined if nothing ties the process to that package. */
function inPackage({ command, directories = [], image }: Process, path: string, name: unknown): string | undefined {
  const isPackage = (place: string): boolean => `/${place}`.replace(/\/\.?$/, '').endsWith(`/${path}`);
  const selected = SELECTS_PACKAGE.exec(command)?.[1];
  if (selected !== undefined && (selected === name || isPackage(selected))) return command.replace(SELECTS_PACKAGE, '');
  const words = command.split(/\s+/);
  const files = words.map((word) => {
    const at = `/${word}`.lastIndexOf(`/${path}/`);
    return at === -1 ? word : word.slice(at + path.length + 1);
  });
  if (files.some((file, at) => file !== words[at])) return files.join(' ');
  const hasItsImage = image?.split('/').at(-1)?.split(/[:@]/)[0] === path.split('/').at(-1);
  return selected === undefined && (hasItsImage || directories.some(isPackage)) ? command : undefined;
}

export function startScriptsOf(scripts: Scripts): readonly string[] {
  return Object.keys(scripts)
    .filter((name) => START_SCRIPT.test(name))
    .map((name) => `npm run ${name}`);
}

/** The files that the commands run, directly or through npm scripts, as `services`. */
export function readStartCommands(commands: readonly string[], scripts: Scripts): NpmScripts {
  return readNpmScripts({ start: withScripts(commands, scripts).map(lastOf).join(';') });
}

/** The commands, and those of the npm scripts that they run. */
function withScripts(commands: readonly string[], scripts: Scripts): readonly string[] {
  const reached = new Set(commands.map(unquoted));
  for (const command of reached) {
    for (const [, name = ''] of lastOf(command).matchAll(/\b(?:p?npm|yarn|bun)[\s:]{1,9}(?:run\s{1,9})?(\w[\w:-]{0,80})/g)) {
      const script = scripts[name];
      if (typeof script === 'string' && !NOT_A_SERVICE.test(name)) reached.add(unquoted(script));
    }
  }
  return [...reached];
}

/** In `node migrate.js && node server.js`, only the last command keeps running. */
function lastOf(command: string): string {
  return command.split('&&').at(-1) ?? '';
}

function unquoted(command: string): string {
  return command.replace(/["'[\],]/g, ' ');
}
