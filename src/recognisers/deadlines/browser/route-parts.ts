/** Finds the browser code in a route file that also has loaders, actions or server functions. */
import { mixedRouteExports, serverConventions, webFrameworks } from '../../../catalog/index.ts';
import { argumentIds, contains, OBJECT, operands } from '../../../link/ir/index.ts';
import type { Edges, FileUnit, FunctionFacts, Span, ValueId } from '../../../link/ir/index.ts';

const SERVER_CALLS = serverConventions.flatMap(({ calls }) => calls ?? []).filter(({ scope }) => scope === 'call');
const STORED: Edges = [...OBJECT, 'array', 'choice', 'member', 'fallback'];

/** A use of a function, and the top-level function that contains the use. */
interface Reference {
  readonly from: FunctionFacts | undefined;
  readonly to: FunctionFacts;
}

/** The components and client loaders, and the helpers that no server code of the file uses. */
export function browserPartsOfRoute(unit: FileUnit): readonly Span[] {
  if (!isMixedRoute(unit)) return [];
  const topLevel = unit.facts.functions.filter(({ parent }) => unit.function(parent)?.kind === 'module');
  const pages = exportedFunctions(unit, (name) => name === 'default');
  const components = new Set(
    topLevel.filter((fn) => unit.facts.jsx && !fn.async && (pages.has(fn) || webFrameworks.componentName.test(fn.name ?? ''))),
  );
  const references = referencesIn(unit, topLevel, components);
  const clientLoaders = exportedFunctions(unit, (name) => webFrameworks.clientLoader.test(name));
  const candidates = new Set([...components, ...clientLoaders, ...helpersAmong(unit, topLevel, references)]);
  const serverExports = exportedFunctions(unit, isServerExport);
  // `undefined` stands for top-level code, which also runs on the server.
  const onServer = new Set([undefined, ...topLevel.filter((fn) => !candidates.has(fn) || serverExports.has(fn))]);
  for (const fn of onServer) for (const { from, to } of references) if (from === fn) onServer.add(to);
  return topLevel.filter((fn) => !onServer.has(fn)).map(({ span }) => span);
}

function isMixedRoute(unit: FileUnit): boolean {
  const names = unit.facts.exports.flatMap((one) => ('name' in one ? [one.name] : []));
  if (!unit.facts.jsx && !names.some((name) => webFrameworks.clientLoader.test(name))) return false;
  return (
    names.some(isServerExport) ||
    SERVER_CALLS.some(
      (call) =>
        unit.facts.imports.some(({ specifier }) => call.from?.test(specifier) === true) &&
        call.names.some((name) => unit.index.callsNamed.has(name)),
    )
  );
}

function isServerExport(name: string): boolean {
  return mixedRouteExports.some((pattern) => pattern.test(name));
}

/** The top-level functions that are bound to a name, except exports that only other files use. */
function helpersAmong(unit: FileUnit, topLevel: readonly FunctionFacts[], references: readonly Reference[]): readonly FunctionFacts[] {
  const declared = new Set(unit.facts.bindings.flatMap(({ writes }) => writes.map(({ value }) => value)));
  const exported = exportedFunctions(unit, () => true);
  const used = new Set(references.filter(({ from, to }) => from !== to).map(({ to }) => to));
  return topLevel.filter((fn) => declared.has(fn.value) && (used.has(fn) || !exported.has(fn)));
}

/** The places where the file calls, passes or stores a function. Components and client loaders count only when they are called. */
function referencesIn(unit: FileUnit, topLevel: readonly FunctionFacts[], components: ReadonlySet<FunctionFacts>): readonly Reference[] {
  const at = (span: Span, ids: readonly ValueId[]): readonly Reference[] =>
    ids.flatMap((id) => functionsIn(unit, id)).map((to) => ({ from: topLevel.find((fn) => contains(fn.span, span)), to }));
  const called = unit.facts.calls.flatMap(({ span, callee }) => at(span, [callee]));
  const passed = unit.facts.calls.flatMap((call) => at(call.span, argumentIds(call)));
  const stored = unit.facts.values.flatMap((value) => at(value.span, operands(unit.facts, value, STORED)));
  return [...called, ...[...passed, ...stored].filter(({ to }) => !components.has(to) && !webFrameworks.clientLoader.test(to.name ?? ''))];
}

function exportedFunctions(unit: FileUnit, isMeant: (name: string) => boolean): ReadonlySet<FunctionFacts> {
  return new Set(unit.facts.exports.flatMap((one) => (one.kind === 'value' && isMeant(one.name) ? functionsIn(unit, one.value) : [])));
}

/** The function itself, or those that are assigned to a variable. */
function functionsIn(unit: FileUnit, id: ValueId): readonly FunctionFacts[] {
  const value = unit.value(id);
  const assigned = value?.kind === 'variable' ? operands(unit.facts, value, ['variable']).map((write) => unit.value(write)) : [value];
  return assigned.flatMap((one) => (one?.kind === 'function' ? (unit.function(one.function) ?? []) : []));
}
