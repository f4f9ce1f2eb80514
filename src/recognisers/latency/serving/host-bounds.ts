/** How long the platform lets a file's functions run. */
import { locate, type FileUnit } from '../../../link/ir/index.ts';
import type { AnswerBound } from '../../../link/program-facts.ts';
import { ownProperty, type Program } from '../../../link/values/index.ts';
import { functionsDeployedFrom, isRouteFile, type DeployedFunction, type Entry } from '../../../models/entries/index.ts';

/** The platform's timeout for an exported entry point. Undefined for an entry point that a call registers. */
export function hostBound(program: Program, unit: FileUnit, { what, call }: Pick<Entry, 'what' | 'call'>): AnswerBound | undefined {
  if (call !== undefined) return undefined;
  return (
    nextRouteBound(program, unit) ??
    longestDeployedTimeout(functionsDeployedFrom(program, unit.path).filter(({ exported }) => exported === what))
  );
}

/**
 * Reads `export const maxDuration = 60` in a Next.js route, or `export const config = { maxDuration: 60 }` under `pages`.
 * The unit is seconds: https://nextjs.org/docs/app/api-reference/file-conventions/route-segment-config.
 */
function nextRouteBound(program: Program, unit: FileUnit): AnswerBound | undefined {
  const setting = unit.facts.exports.find((one) => one.kind === 'value' && (one.name === 'maxDuration' || one.name === 'config'));
  if (setting?.kind !== 'value' || !isRouteFile(program, unit.path)) return undefined;
  const whole = program.evaluate({ unit, id: setting.value });
  const value = setting.name === 'config' ? program.property(whole, 'maxDuration') : whole;
  if (value.is !== 'constant' || typeof value.value !== 'number' || value.value <= 0) return undefined;
  return { ms: value.value * 1000, what: 'maxDuration', location: locate(unit, unit.value(setting.value)?.span ?? [0, 0]) };
}

/** The longest timeout among the deployments of a handler. Undefined if any of them is unknown. */
function longestDeployedTimeout(functions: readonly DeployedFunction[]): AnswerBound | undefined {
  const [first, ...others] = [...functions].sort((a, b) => (b.seconds ?? Infinity) - (a.seconds ?? Infinity));
  if (first?.seconds === undefined || others.some(({ seconds }) => seconds === undefined)) return undefined;
  return { ms: first.seconds * 1000, what: `the timeout of ${first.name}`, location: first.location };
}

/** The time in ms after which the platform stops the file's functions. Undefined if no limit is found. */
export function platformTimeLimitMs(program: Program, unit: FileUnit): number | undefined {
  const deployed = functionsDeployedFrom(program, unit.path).filter(({ exported }) =>
    unit.facts.exports.some((one) => one.kind === 'value' && one.name === exported),
  );
  const bound = nextRouteBound(program, unit) ?? longestDeployedTimeout(deployed);
  if (bound !== undefined) return bound.ms;
  return isRouteFile(program, unit.path) ? vercelMaxDurationMs(program, unit.path) : undefined;
}

/**
 * Reads `"functions": { "app/api/cron/**": { "maxDuration": 600 } }` from the nearest vercel.json, and returns ms.
 * The setting is in seconds: https://vercel.com/docs/project-configuration#functions.
 */
function vercelMaxDurationMs({ manifests }: Program, path: string): number | undefined {
  const parts = path.split('/');
  for (let depth = parts.length - 1; manifests !== undefined && depth >= 0; depth -= 1) {
    const file = [...parts.slice(0, depth), 'vercel.json'].join('/');
    if (manifests.readText(file) === undefined) continue;
    const functions = ownProperty(manifests.readDocuments(file)[0], 'functions');
    const glob = Object.keys(functions ?? {}).find((one) => matchesGlobSegments(one.split('/'), parts.slice(depth)));
    const seconds = glob === undefined ? undefined : ownProperty(ownProperty(functions, glob), 'maxDuration');
    return typeof seconds === 'number' ? seconds * 1000 : undefined;
  }
  return undefined;
}

/** Only `*` and `**` are special, because parentheses and brackets occur in route names. */
function matchesGlobSegments([first, ...rest]: readonly string[], path: readonly string[]): boolean {
  const [name] = path;
  if (first === undefined || name === undefined) return first === name;
  if (first === '**') return rest.length === 0 || path.some((_, index) => matchesGlobSegments(rest, path.slice(index)));
  const [start = '', end] = first.split('*');
  return (end === undefined ? name === start : name.startsWith(start) && name.endsWith(end)) && matchesGlobSegments(rest, path.slice(1));
}
