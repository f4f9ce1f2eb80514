/** Finds hapi routes where they are written, since plugins, lists and directory loaders hide their registration. */
import { hapiRoutes, traits } from '../../../catalog/index.ts';
import type { FunctionFacts, Span } from '../../../extract/file-facts.ts';
import { callersOf, factsOf, unitsInScope } from '../../callgraph/callers.ts';
import { operationsIn, type FoundCall } from '../../callgraph/search.ts';
import { contains } from '../../ir/span.ts';
import type { FileUnit, ObjectLiteral } from '../../ir/unit.ts';
import { defineQuery } from '../../query/query.ts';
import type { Abstract, Frame, FunctionValue, Ref } from '../../values/abstract.ts';
import { namespaceItself } from '../../values/modules.ts';
import { optionAt } from '../../values/option-path.ts';
import type { Program } from '../../values/program.ts';
import type { Entry } from './entries.ts';
import { handlerArguments, onlyFunctions } from './handlers.ts';
import { routePaths } from './route-paths.ts';

/** `{ method: 'GET', path: '/orders', handler }` in a package that uses hapi, unless a resolved `server.route(…)` stands for it. */
export function hapiEntries(program: Program, unit: FileUnit): readonly Entry[] {
  const literals = unit.index.objects.filter(hasRouteKeys);
  if (literals.length === 0 || !usesHapi(program, unit)) return [];
  return literals
    .flatMap(({ id }) => {
      const span = unit.facts.values[id]?.span ?? [0, 0];
      return (
        routeAt(program, { unit, id }, span) ??
        callerFrames(program, unit, span).flatMap((frame) => routeAt(program, { unit, id, frame }, span) ?? [])
      );
    })
    .filter((entry) => !isRegisteredIn(program, [unit], entry) && !isRegisteredIn(program, unitsInScope(program, unit), entry));
}

/** `for (const route of routes) server.route(route)`: each route is an entry point, and the call is none. */
export function registersEachRoute(unit: FileUnit, { call, callee }: FoundCall<'handler'>): boolean {
  return (
    traits.takesRouteObjects.test(callee.library.id) &&
    callee.name === 'route' &&
    unit.facts.values[call.arguments[0]?.value ?? -1]?.kind === 'element'
  );
}

function hasRouteKeys({ members }: ObjectLiteral): boolean {
  const has = (key: string): boolean => members.some((member) => member.kind === 'property' && member.key === key);
  return has('method') && has('path');
}

function usesHapi({ binder }: Program, { path, facts }: FileUnit): boolean {
  return hapiRoutes.packages.some(
    (name) => facts.imports.some(({ specifier }) => specifier === name) || binder.packageVersion(path, name) !== undefined,
  );
}

function routeAt(program: Program, ref: Ref, span: Span): Entry | undefined {
  const route = program.evaluate(ref);
  const option = (name: string): Abstract => optionAt(program, route, name);
  const handlers = hapiRoutes.handler.flatMap((name) => functionsIn(program, option(name)));
  if (handlers.length === 0) return undefined;
  const method = option('method');
  const path = option('path');
  return {
    by: 'request',
    what: method.is === 'constant' ? String(method.value).toUpperCase() : 'route',
    paths: path.is === 'constant' ? [String(path.value)] : [],
    span,
    handlers,
    timeout: hapiRoutes.timeout.map(option).find(({ is }) => is === 'constant'),
  };
}

/** Also resolves `handler: require('./show')`. */
function functionsIn(program: Program, value: Abstract): readonly FunctionValue[] {
  return onlyFunctions(value.is === 'namespace' ? (namespaceItself(program, value.path) ?? value) : value);
}

/** `const routes = (orders) => [{ …, handler: orders.list }]` has handlers only for a given call. */
function callerFrames(program: Program, unit: FileUnit, span: Span): readonly Frame[] {
  const factory = unit.facts.functions.findLast((fn) => fn.parameters.length > 0 && contains(fn.span, span));
  if (factory === undefined) return [];
  return callersOf(program, { unit, function: factory.id }).flatMap((edge) => program.frame(edge.target, edge) ?? []);
}

function isRegisteredIn(program: Program, units: readonly FileUnit[], { handlers, paths }: Entry): boolean {
  return units
    .filter(({ index }) => index.callsNamed.has('route'))
    .flatMap((unit) => registrationsIn(program, unit))
    .some((one) => handlers.some((fn) => one.handlers.includes(factsOf(fn))) && paths.every((path) => one.paths.includes(path)));
}

interface Registration {
  readonly paths: readonly string[];
  readonly handlers: readonly (FunctionFacts | undefined)[];
}

const registrationsIn = defineQuery((program: Program, unit: FileUnit): readonly Registration[] => {
  return operationsIn(program, unit, 'handler')
    .filter((found) => !registersEachRoute(unit, found))
    .map(({ call, callee: { operation } }) => ({
      paths: routePaths(program, { unit, call }, operation),
      handlers: handlerArguments(program, { unit, call }, operation).map(factsOf),
    }));
});
