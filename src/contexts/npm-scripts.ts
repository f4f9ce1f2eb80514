/** Files that a manifest's scripts run: what developers and pipelines start by hand is no part of the service. */
import { keepsRunning } from './keeps-running.ts';
import type { Place } from './path-parts.ts';
import { isPipelines } from './pipelines.ts';

/** What the scripts of a package run, by paths from its directory, without their endings. */
export interface NpmScripts {
  /** Run by hand or by a pipeline, with the name of the script. */
  readonly tools: ReadonlyMap<string, string>;
  /** By a script whose name tells nothing, with that name. */
  readonly others: ReadonlyMap<string, string>;
  /** Run for as long as the service lives. */
  readonly services: ReadonlySet<string>;
}

/** Words in the name of a script. Anything else may well be a job that a scheduler of the service starts. */
const TOOL = /^(build|bundle|compile|codegen|typegen|gen|generate|docs?|changelog|release|publish|version|db|seed|migrate|migrations?|migrator|setup|download|upload|(pre|post)?install|prepare|(pre|post)?pack|test|lint|check|verify|bench|clean|reset|create|drop|deploy|i18n|assets)$/;
const SERVICE = /^(start|serve|server|dev|watch|worker|workers|prod|production|run|cron|jobs?)$/;

const RUNNER = /^(node|nodemon|tsx|ts-node|ts-node-dev|tsnd|bun|babel-node|vite-node|esno|jiti)$/;
/** With its ending, or as a path without one: `tsx ./src/scripts/seed`, `node app`. */
const FILE = /^(?:[\w.-][\w./-]*(?:\.[cm]?[jt]s|\/[\w-]+)|app|server)$/;
const ENDING = /\.[cm]?[jt]sx?$/;
/** Options of a runner whose value is a file as well. */
const TAKES_FILE = /^(--?(loader|experimental-loader|require|r|import|config|c|project|p|env-file|tsconfig))$/i;

/** `start`, `worker:dev`. */
export function startsService(name: string): boolean {
  return name.split(/[^a-z0-9]+/i).some((word) => SERVICE.test(word));
}

export function readNpmScripts(scripts: Readonly<Record<string, unknown>>): NpmScripts {
  const tools = new Map<string, string>();
  const others = new Map<string, string>();
  const services = new Set<string>();
  for (const [name, command] of Object.entries(scripts)) {
    if (typeof command !== 'string') continue;
    const words = name.split(/[^a-z0-9]+/i);
    // `sync-assets-dev` is done before the service starts.
    const isTool = !SERVICE.test(words[0] ?? '') && words.some((word) => TOOL.test(word));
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
    const file = runner === -1 ? undefined : words.find((word, at) => at > runner && FILE.test(word) && !TAKES_FILE.test(words[at - 1] ?? ''));
    return file === undefined ? [] : [file.replace(/^\.\//, '').replace(ENDING, '')];
  });
}

/** What lies here and has a script of its own is run by hand, whatever the name. */
const SCRIPTS = /^scripts?$/i;
/** Elsewhere what scripts run lies among the code that it is about, such as the generator beside a client. */
const TOOLS = /^(?:s?bin|cli|tasks|[\w-]{0,30}(?:tools?|scripts?))$/i;
const GIVES = /^[ \t]*export\b|\bexports\b/m;

/** Why a file is run by hand, if it is: a script runs it and nobody can import it, or scripts run what lies around it. */
export function runByHand(place: Place, scripts: NpmScripts, text: string): string | undefined {
  const { inPackage } = place;
  const { tools, others, services } = scripts;
  const path = [...inPackage, place.name].join('/').replace(ENDING, '');
  if (tools.size + others.size === 0 || services.has(path)) return undefined;
  const script = scriptOf(path, scripts);
  if (script !== undefined && runsToItsEnd(script, text)) return isPipelines(script) ? 'a pipeline runs it' : `npm run ${script} runs it`;
  const directory = TOOLS.test(inPackage[0] ?? '') ? toolDirectory(inPackage, [...tools.keys()], [...services]) : undefined;
  return directory === undefined ? undefined : `npm scripts run what is in ${directory}/`;
}

/** Whether a script starts the service with this file, or with what is compiled from it. */
export function isStarted({ inPackage, name }: Place, { services }: NpmScripts): boolean {
  const bare = (path: string): string => path.replace(/^(?:(?:dist|build|lib|src)\/)+/, '').replace(/\/index$/, '');
  const own = bare([...inPackage, name].join('/').replace(ENDING, ''));
  return [...services].some((path) => bare(path) === own);
}

/** Nobody can import it. A pipeline starts the service, too, to test it. */
function runsToItsEnd(script: string, text: string): boolean {
  return !GIVES.test(text) && !text.includes('.listen(') && !(isPipelines(script) && keepsRunning(text));
}

function scriptOf(path: string, { tools, others }: NpmScripts): string | undefined {
  const isAmong = path.split('/').slice(0, -1).some((segment) => SCRIPTS.test(segment));
  return tools.get(path) ?? (isAmong ? others.get(path) : undefined);
}

/** Fewer may be a service's own parts that can be started alone. */
const FEWEST = 2;

function toolDirectory(inPackage: readonly string[], tools: readonly string[], services: readonly string[]): string | undefined {
  for (let depth = 1; depth <= inPackage.length; depth += 1) {
    const directory = inPackage.slice(0, depth).join('/');
    const within = (files: readonly string[]): number => files.filter((file) => file.startsWith(`${directory}/`)).length;
    if (within(tools) >= FEWEST && within(tools) > within(services) * 2) return directory;
  }
  return undefined;
}
