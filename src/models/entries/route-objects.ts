/** Finds the route objects of hapi and Fastify where they are written, since plugins, lists and directory loaders hide their registration. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import { callersOf, factsOf, operationsIn, unitsInScope, type FoundCall } from '../../link/callgraph/index.ts';
import { contains, type FileUnit, type FunctionFacts, type ObjectLiteral, type Span } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { frameworksUsedBy, moduleExportsValue, optionAt } from '../../link/values/index.ts';
import type { Abstract, Frame, FunctionValue, Program, Ref } from '../../link/values/index.ts';
import type { Entry } from './entries.ts';
import { handlerArguments, onlyFunctions } from './handlers.ts';
import { routePaths } from './route-paths.ts';

/** `{ method: 'GET', path: '/orders', handler }`, unless a resolved `server.route(…)` stands for it. */
export function routeObjectEntries(program: Program, unit: FileUnit): readonly Entry[] {
  return unit.index.objects
    .filter((literal) => hasKey(literal, 'method'))
    .flatMap((literal) => {
      const library = frameworksUsedBy(program, unit).find(({ routing }) => routing?.objects?.path.some((key) => hasKey(literal, key)));
      if (library === undefined) return [];
      const { id } = literal;
      const span = unit.value(id)?.span ?? [0, 0];
      return (
        routeAt(program, library, { unit, id }, span) ??
        callerFrames(program, unit, span).flatMap((frame) => routeAt(program, library, { unit, id, frame }, span) ?? [])
      );
    })
    .filter((entry) => !isRegisteredIn(program, [unit], entry) && !isRegisteredIn(program, unitsInScope(program, unit), entry));
}

/** `for (const route of routes) server.route(route)`: each route is an entry point, and the call is none. */
export function registersEachRoute(unit: FileUnit, { call, callee }: FoundCall<'handler'>): boolean {
  const given = unit.argument(call, 0);
  return (
    callee.library.routing?.objects !== undefined &&
    callee.name === 'route' &&
    (given?.kind === 'element' || (given?.kind === 'parameter' && unit.index.passedTo.has(given.function)))
  );
}

function hasKey({ members }: ObjectLiteral, key: string): boolean {
  return members.some((member) => member.kind === 'property' && member.key === key);
}

function routeAt(program: Program, library: LibraryFacts, ref: Ref, span: Span): Entry | undefined {
  const { path = [], handler = [], timeout = [] } = library.routing?.objects ?? {};
  const route = program.evaluate(ref);
  const option = (name: string): Abstract => optionAt(program, route, name);
  const handlers = handler.flatMap((name) => functionsIn(program, option(name)));
  if (handlers.length === 0) return undefined;
  const method = option('method');
  return {
    by: 'request',
    what: method.is === 'constant' ? String(method.value).toUpperCase() : 'route',
    paths: path.map(option).flatMap((value) => (value.is === 'constant' ? [String(value.value)] : [])),
    span,
    object: { library, ref },
    handlers,
    timeout: timeout.map(option).find(({ is }) => is === 'constant'),
  };
}

/** Also resolves `handler: require('./show')`. */
function functionsIn(program: Program, value: Abstract): readonly FunctionValue[] {
  return onlyFunctions(value.is === 'namespace' ? (moduleExportsValue(program, value.path) ?? value) : value);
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
