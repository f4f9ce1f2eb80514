/** Finds the files that npm scripts run. A file that developers or CI run is tooling and not part of the service. */
import { runsTool, startsService } from '../base/script-names.ts';
import { keepsRunning } from './keeps-running.ts';
import type { Place } from './path-parts.ts';
import { isPipelineScript } from './pipelines.ts';
import { HAS_EXPORTS } from './text-signals.ts';

/** The files that a package's scripts run. Paths are relative to the package and have no extension. */
export interface NpmScripts {
  /** Files that developers or CI run, with the script name. */
  readonly tools: ReadonlyMap<string, string>;
  /** Files of scripts whose name suggests neither a tool nor a service, with the script name. */
  readonly others: ReadonlyMap<string, string>;
  /** Files that start the service. */
  readonly services: ReadonlySet<string>;
}

const RUNNER_NAME = '(?:node|nodemon|tsx|ts-node|ts-node-dev|tsnd|bun|babel-node|vite-node|esno|jiti)';
/** By its name or by its path: `tsx`, `node_modules/.bin/tsx`, `./node_modules/ts-node/dist/bin.js`. */
const RUNNER = new RegExp(String.raw`^${RUNNER_NAME}$|\bnode_modules/(?:\.bin/)?${RUNNER_NAME}(?:/|$)`);
/** A file argument, with or without an extension: `tsx ./src/scripts/seed`, `node app`. */
const FILE = /^(?:[\w.-][\w./-]*(?:\.[cm]?[jt]s|\/[\w-]+)|app|server)$/;
const EXTENSION = /\.[cm]?[jt]sx?$/;
/** Options of a runner whose value is a file as well. */
const TAKES_FILE = /^(--?(loader|experimental-loader|require|r|import|config|c|project|p|env-file|tsconfig))$/i;

export function readNpmScripts(scripts: Readonly<Record<string, unknown>>): NpmScripts {
  const tools = new Map<string, string>();
  const others = new Map<string, string>();
  const services = new Set<string>();
  for (const [name, command] of Object.entries(scripts)) {
    if (typeof command !== 'string') continue;
    const isTool = runsTool(name);
    const isService = startsService(name);
    for (const file of filesIn(command)) {
      if (isTool) tools.set(file, name);
      else if (isService) services.add(file);
      else others.set(file, name);
    }
  }
  return { tools, others, services };
}

function filesIn(command: string): readonly string[] {
  return command.split(/[;&|]+/).flatMap((part) => {
    const words = part.trim().split(/\s+/);
    const runner = words.findIndex((word) => RUNNER.test(word));
    const isFile = (word: string, at: number): boolean =>
      at > runner && FILE.test(word) && !RUNNER.test(word) && !TAKES_FILE.test(words[at - 1] ?? '');
    const file = runner === -1 ? fileOfDeno(words) : words.find(isFile);
    return file === undefined ? [] : [file.replace(/^\.\//, '').replace(EXTENSION, '')];
  });
}

/** `deno run -A build.ts`, `deno build.ts`, `deno task with-flags build.ts`. `deno check main.ts` does not run its file. */
function fileOfDeno(words: readonly string[]): string | undefined {
  if (!words.includes('deno')) return undefined;
  const operands = words.filter((word, at) => !word.startsWith('-') && !/^(?:-c|--config|--import-map)$/.test(words[at - 1] ?? ''));
  const [first = '', second = '', third = ''] = operands.slice(operands.indexOf('deno') + 1);
  const file = first === 'task' ? third : /^(?:run|serve)$/.test(first) ? second : first;
  return FILE.test(file) ? file : undefined;
}

/** A file in this directory that has its own npm script is a tool, regardless of the script name. */
const SCRIPTS = /^scripts?$/i;
/** Only these directories can be tooling as a whole. Elsewhere scripts sit next to service code, such as a generator next to its client. */
const TOOLS = /^(?:s?bin|cli|tasks|[\w-]{0,30}(?:tools?|scripts?))$/i;

/** The reason why a file is tooling, or undefined: a script runs it and it exports nothing, or scripts run the files around it. */
export function toolingByScripts(place: Place, scripts: NpmScripts, text: string): string | undefined {
  const { inPackage } = place;
  const { tools, others, services } = scripts;
  const path = [...inPackage, place.name].join('/').replace(EXTENSION, '');
  if (tools.size + others.size === 0 || services.has(path)) return undefined;
  const script = toolScriptOf(place, scripts, text);
  if (script !== undefined) return isPipelineScript(script) ? 'a pipeline runs it' : `npm run ${script} runs it`;
  const directory = TOOLS.test(inPackage[0] ?? '') ? toolDirectory(inPackage, [...tools.keys()], [...services]) : undefined;
  return directory === undefined ? undefined : `npm scripts run the files in ${directory}/`;
}

/** The name of the script that runs the file as a tool, or undefined. */
export function toolScriptOf({ inPackage, name }: Place, scripts: NpmScripts, text: string): string | undefined {
  const path = [...inPackage, name].join('/').replace(EXTENSION, '');
  const script = scripts.services.has(path) ? undefined : scriptOf(path, scripts);
  return script !== undefined && isOneOffScript(script, text) ? script : undefined;
}

/** Whether a script starts the service with this file, or with what is compiled from it. */
export function isStarted({ inPackage, name }: Place, { services }: NpmScripts): boolean {
  const bare = (path: string): string => path.replace(/^(?:(?:dist|build|lib|src)\/)+/, '').replace(/\/index$/, '');
  const modulePath = bare([...inPackage, name].join('/').replace(EXTENSION, ''));
  return [...services].some((path) => bare(path) === modulePath);
}

/** The file exports nothing and terminates. CI may also start the service itself, to test it. */
function isOneOffScript(script: string, text: string): boolean {
  return !HAS_EXPORTS.test(text) && !/\.listen\(|\bDeno\.serve\(/.test(text) && !(isPipelineScript(script) && keepsRunning(text));
}

function scriptOf(path: string, { tools, others }: NpmScripts): string | undefined {
  const isInScriptsDirectory = path
    .split('/')
    .slice(0, -1)
    .some((segment) => SCRIPTS.test(segment));
  return tools.get(path) ?? (isInScriptsDirectory ? others.get(path) : undefined);
}

/** A single file may be a part of the service that can also be started separately. */
const MIN_TOOL_FILES = 2;

function toolDirectory(inPackage: readonly string[], tools: readonly string[], services: readonly string[]): string | undefined {
  for (let depth = 1; depth <= inPackage.length; depth += 1) {
    const directory = inPackage.slice(0, depth).join('/');
    const within = (files: readonly string[]): number => files.filter((file) => file.startsWith(`${directory}/`)).length;
    if (within(tools) >= MIN_TOOL_FILES && within(tools) > within(services) * 2) return directory;
  }
  return undefined;
}
