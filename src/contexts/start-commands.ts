/** Finds the files that a package runs in production. */
import { parseManifest, valuesAt } from '../conventions/index.ts';
import type { ContextHost } from './host.ts';
import { fields } from './manifest.ts';
import { readNpmScripts, type NpmScripts } from './npm-scripts.ts';

type Scripts = Readonly<Record<string, unknown>>;

/** In the name of a process, script or manifest: it runs once, or not in production. */
const NOT_A_SERVICE =
  /(?:^|[^a-z])(?:release|postdeploy|console|migrat[a-z]{1,4}|seed(?:er|s)?|init|setup|build|deploy|dev|development|local|watch|tests?|e2e|ci|mocks?|bench|docs)(?![a-z])/i;
/** `start`, `start:mailer`, `worker`, `mail:worker`. `worker:status` only inspects one. */
const START_SCRIPT = /^start(?:$|[:-])|^(?:\w+[:-])?workers?(?::start|:prod)?$/;
const MENTIONS_RUNNER = /\b(?:node|tsx|bun|deno|p?npm|yarn)[\s"',]/;

/** The keys under which a manifest has commands. `*` is the name of a process. */
const COMMAND_KEYS: readonly (readonly [file: RegExp, keys: readonly string[]])[] = [
  [/^fly(?:\.[\w-]+)?\.toml$/, ['processes.*']],
  [/^(?:docker-)?compose(?:\.[\w-]+)?\.ya?ml$/, ['services.*.command', 'services.*.entrypoint']],
  [/^render\.ya?ml$/, ['services.startCommand', 'services.dockerCommand']],
  [/^railway(?:\.[\w-]+)?\.(?:json|toml)$/, ['deploy.startCommand']],
];

/** The commands of the containers and processes that the manifests in a directory declare. */
export function readDeployedCommands(host: ContextHost, directory: string): readonly string[] {
  return (host.listDirectory(directory) ?? [])
    .filter((name) => !NOT_A_SERVICE.test(name))
    .flatMap((name) => commandsIn(host, directory === '' ? name : `${directory}/${name}`, name));
}

function commandsIn(host: ContextHost, path: string, name: string): readonly string[] {
  const text = (): string => host.readText(path) ?? '';
  const captures = (pattern: RegExp): string[] => [...text().matchAll(pattern)].map(([, captured = '']) => captured);
  if (name === 'Procfile')
    return [...text().matchAll(/^([\w-]{1,60}):(.{1,500})/gm)].flatMap(([, process = '', command = '']) =>
      NOT_A_SERVICE.test(process) ? [] : [command],
    );
  if (/^(?:Docker|Container)file(?:\.[\w-]+)?$|\.Dockerfile$/.test(name))
    return text()
      .split(/^FROM\s/m)
      .map(commandOfStage);
  if (/^ecosystem\.config\.[cm]?js$/.test(name)) return captures(/\bscript:\s{0,9}['"]([^'"\n]{1,200})/g).map((file) => `node ${file}`);
  const keys = COMMAND_KEYS.find(([file]) => file.test(name))?.[1];
  if (keys === undefined || !MENTIONS_RUNNER.test(text())) return [];
  const data = /\.ya?ml$/.test(name) ? fields(host.readData(path)).value : parseManifest(name, text());
  return keys.flatMap((key) => commandsAt(data, key));
}

function commandOfStage(stage: string): string {
  return [...stage.matchAll(/^(?:CMD|ENTRYPOINT)\s(.{1,500})/gm)].map(([, command = '']) => command).join(' ');
}

function commandsAt(data: unknown, key: string): readonly string[] {
  const textsAt = (value: unknown, at: string): readonly string[] => valuesAt(value, at).filter((one) => typeof one === 'string');
  const [table = '', rest] = key.split('.*');
  if (rest === undefined) return textsAt(data, key);
  return valuesAt(data, table)
    .flatMap((processes) => Object.entries(fields(processes)))
    .filter(([name]) => !NOT_A_SERVICE.test(name))
    .map(([, process]) => textsAt({ process }, `process${rest}`).join(' '));
}

export function startScriptsOf(scripts: Scripts): readonly string[] {
  return Object.keys(scripts)
    .filter((name) => START_SCRIPT.test(name))
    .map((name) => `npm run ${name}`);
}

/** The files that the commands run, directly or through npm scripts, as `services`. */
export function readStartCommands(commands: readonly string[], scripts: Scripts): NpmScripts {
  // In `node migrate.js && node server.js`, only the last command keeps running.
  const lastOf = (command: string): string => (command.split('&&').at(-1) ?? '').replace(/["'[\],]/g, ' ');
  const reached = new Set(commands.map(lastOf));
  for (const command of reached) {
    for (const [, name = ''] of command.matchAll(/\b(?:p?npm|yarn|bun)[\s:]{1,9}(?:run\s{1,9})?(\w[\w:-]{0,80})/g)) {
      const script = scripts[name];
      if (typeof script === 'string' && !NOT_A_SERVICE.test(name)) reached.add(lastOf(script));
    }
  }
  return readNpmScripts({ start: [...reached].join(';') });
}
