/** Finds liveness routes and the dependencies that their handlers call. */
import { BARE_LIVENESS_PATH, MAY_NAME_HEALTH, READINESS_PATH } from '../../link/heuristics/health-checks.ts';
import { classAround } from '../../link/ir/class-around.ts';
import { locate, type FileUnit } from '../../link/ir/unit.ts';
import type { LivenessCheck } from '../../link/program-facts.ts';
import { sitesAt } from '../../link/query/truncation.ts';
import { entriesIn, type Entry } from '../../models/entries/entries.ts';
import { namesHealth, namesLiveness, classifyHealthPath } from '../../models/entries/route-purpose.ts';
import { describeCallPath } from '../../models/describe-path.ts';
import type { FunctionValue } from '../../link/values/abstract.ts';
import { argument } from '../../link/values/arguments.ts';
import { libraryRef } from '../../link/values/effect.ts';
import { calleeName, lastSegment } from '../../link/values/name.ts';
import type { Program } from '../../link/values/program.ts';
import { handlerDependencies, type HandlerDependencies, type Dependency } from './dependencies.ts';
import { isMountUnresolved, prefixesOf } from './mounts.ts';
import { nearestProbes } from './probes.ts';

export function livenessOf(program: Program, unit: FileUnit): readonly LivenessCheck[] {
  if (!mayHaveLivenessRoute(unit)) return [];
  const entries = entriesIn(program, unit).filter(({ by }) => by === 'request');
  const hasReadiness = entries.some(({ paths }) => paths.some((path) => READINESS_PATH.test(path)));
  return sitesAt(unit, entries, (entry) => livenessOfEntry(program, unit, entry, hasReadiness));
}

/** A cheap filter on the file's path, strings and function names, since most files have no liveness route. */
function mayHaveLivenessRoute({ path, facts, index }: FileUnit): boolean {
  return (
    MAY_NAME_HEALTH.test(path) ||
    index.texts.some((text) => mayBePath(text) && MAY_NAME_HEALTH.test(text)) ||
    facts.functions.some(({ name }) => name !== undefined && namesLiveness(name))
  );
}

/** Whether a string can be a route, such as `/health/live`, or a segment below a controller's path, such as `live`. */
function mayBePath(text: string): boolean {
  return text.length < 16 || (text.length < 60 && text.startsWith('/'));
}

/** The evidence that a route is a liveness check: its path, its handler's name or a manifest. */
type LivenessEvidence = LivenessCheck['known'];

function livenessOfEntry(program: Program, unit: FileUnit, entry: Entry, hasReadiness: boolean): readonly LivenessCheck[] {
  const handler = entry.handlers.at(-1);
  const purposes = entry.paths.map((path) => classifyHealthPath(path));
  if (handler === undefined || (!purposes.includes('live') && !purposes.includes('open')) || takesOnlyWrites(program, unit, entry))
    return [];
  const path = entry.paths[Math.max(0, purposes.includes('live') ? purposes.indexOf('live') : purposes.indexOf('open'))] ?? '';
  const certain = purposes.includes('live') ? ({ by: 'path' } as const) : evidenceFromNames(unit, path, handler, hasReadiness);
  const checked = entryDependencies(program, entry);
  const isUnseen = certain === undefined && entry.call !== undefined && isMountUnresolved(program, { unit, call: entry.call });
  const known = certain ?? (checked.dependencies.length > 0 ? evidenceFromProbe(program, unit, entry, path, isUnseen) : undefined);
  if (known === undefined) return [];
  return [siteOf(program, unit, entry, path, known, isUnseen ? MOUNT_UNRESOLVED : checked)];
}

/** An HTTP probe sends GET, so it never reaches `app.post(…)`, `@Put()` or `route({ method: 'POST' })`. */
function takesOnlyWrites(program: Program, unit: FileUnit, { what, call }: Entry): boolean {
  const options = call && argument(program, { unit, call }, 0);
  const method = options?.is === 'object' ? program.property(options, 'method') : undefined;
  return /^(post|put|patch|delete)$/i.test(method?.is === 'constant' ? String(method.value) : lastSegment(what));
}

const MOUNT_UNRESOLVED: HandlerDependencies = {
  dependencies: [],
  unknown: { kind: 'unknown', reason: 'another file may mount the router under a prefix', seen: 'only-from-importers' },
};

/** Recognises `/healthz` with a handler named like `livenessHandler`, and `/live` in health-check code or next to `/ready`. */
function evidenceFromNames(
  unit: FileUnit,
  path: string,
  { unit: at, function: id }: FunctionValue,
  hasReadiness: boolean,
): LivenessEvidence | undefined {
  const classId = classAround(at, id);
  const className = classId === undefined ? undefined : at.facts.classes[classId]?.name;
  const name = at.facts.functions[id]?.name ?? '';
  if (BARE_LIVENESS_PATH.test(path))
    return hasReadiness || [unit.path, at.path, className ?? ''].some(namesHealth) ? { by: 'path' } : undefined;
  return namesLiveness(name) ? { by: 'handler', name } : undefined;
}

function evidenceFromProbe(
  program: Program,
  unit: FileUnit,
  { call }: Entry,
  path: string,
  anyPrefix: boolean,
): LivenessEvidence | undefined {
  const probes = nearestProbes(program, unit.path).filter((one) => one.path.endsWith(path));
  const prefixes = call === undefined || probes.length === 0 ? [''] : prefixesOf(program, { unit, call });
  const probe = probes.find((one) => anyPrefix || prefixes.some((prefix) => one.path === prefix + path));
  return probe && { by: 'manifest', at: probe.file };
}

function entryDependencies(program: Program, { handlers }: Entry): HandlerDependencies {
  const all = handlers.map((handler) => handlerDependencies(program, handler));
  const unknown = all.find((one) => one.unknown !== undefined)?.unknown;
  return { dependencies: all.flatMap(({ dependencies }) => dependencies), ...(unknown && { unknown }) };
}

function siteOf(
  program: Program,
  unit: FileUnit,
  entry: Entry,
  path: string,
  known: LivenessEvidence,
  { dependencies, unknown }: HandlerDependencies,
): LivenessCheck {
  const route = locate(unit, entry.span);
  const [first, ...others] = dependencies;
  const base = { route: path, known, others: others.length };
  if (first === undefined) return { ...base, location: route, checks: unknown ?? { kind: 'nothing' }, related: [] };
  const { at, found } = first;
  const elsewhere = at.unit !== unit;
  const callee = calleeName(at.unit, at.call);
  const reached = {
    callee: calleeName(found.ref.unit, found.ref.call),
    library: libraryRef(program, found.callee.library, found.ref.unit.path, found.ref.call.callee),
  };
  const calls = elsewhere ? describeCallPath(found) : describeCallPath(found).slice(1);
  return {
    ...base,
    ...(evidenceFromProbe(program, unit, entry, path, false) && { probed: true }),
    location: elsewhere ? route : locate(at.unit, at.call.span),
    checks: { kind: 'dependency', callee, reaches: reached },
    related: [
      ...(elsewhere ? [] : [{ location: route, message: `handles ${path}` }]),
      ...calls,
      ...others.map((one) => furtherDependencyNote(one)),
    ],
  };
}

function furtherDependencyNote({ at }: Dependency): LivenessCheck['related'][number] {
  return { location: locate(at.unit, at.call.span), message: `also calls ${calleeName(at.unit, at.call)}` };
}
