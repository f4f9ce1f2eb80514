/** Code that has the shape of a route, and that was not recognised as an entry point. */
import { operationsIn } from '../../link/callgraph/index.ts';
import { CONTROLLER_ACTION, ROUTE_DECORATOR } from '../../link/heuristics/index.ts';
import { argumentIds, arrayElements, callsNamed, contains, type CallEvent, type FileUnit, type Span } from '../../link/ir/index.ts';
import { isRouter, libraryCalleeOf, passesHandler, ROUTE_METHODS, routeShapedCalls, textOf } from '../../link/values/index.ts';
import type { Program } from '../../link/values/index.ts';
import { entriesIn } from '../../models/entries/index.ts';
import { routesWithoutHandler } from './names.ts';
import { registrationsOf } from './registrations.ts';

/** One span for each route, so a call in a loop over a table is listed once for each row. */
export function unrecognisedRoutesIn(program: Program, unit: FileUnit): readonly Span[] {
  const listed = [...entriesIn(program, unit), ...routesWithoutHandler(program, unit)];
  const isUnresolved = (call: CallEvent): boolean => libraryCalleeOf(program, { unit, call }) === undefined;
  const byShape = [...routeShapedCalls(unit).values()].flat().filter((call) => passesHandler(program, unit, call));
  const byName = [...byShape, ...controllerActions(unit), ...routeDecorators(unit), ...computedMethods(program, unit)].filter(isUnresolved);
  return [...new Set([...byName, ...unresolvedPaths(program, unit)])]
    .filter((call) => !listed.some((entry) => entry.call === call || (entry.object !== undefined && contains(call.span, entry.span))))
    .flatMap((call) => registrationsOf(program, { unit, call }).map(() => call.span))
    .sort((a, b) => a[0] - b[0]);
}

/** AdonisJS: `Route.get('orders', 'OrdersController.index')`, `router.get('orders', [OrdersController, 'index'])`. */
function controllerActions(unit: FileUnit): readonly CallEvent[] {
  return callsNamed(unit, ROUTE_METHODS).filter((call) => {
    const [path, action] = argumentIds(call);
    const [controller, method] = arrayElements(unit, action) ?? [];
    const text = (id: number | undefined): string | undefined => textOf(unit.value(id));
    const isPair = call.used !== 'awaited' && text(controller) === undefined && text(method) !== undefined;
    return text(path) !== undefined && (isPair || CONTROLLER_ACTION.test(text(action) ?? ''));
  });
}

function routeDecorators(unit: FileUnit): readonly CallEvent[] {
  const calls = unit.facts.functions.flatMap(({ decorators }) => decorators).flatMap((id) => unit.callOf(id) ?? []);
  return calls.filter((call) => ROUTE_DECORATOR.test(unit.callName(call)));
}

/** `router[method](path, handler)`. */
function computedMethods(program: Program, unit: FileUnit): readonly CallEvent[] {
  return callsNamed(unit, ['']).filter(({ callee, arguments: { length } }) => {
    const member = unit.value(callee);
    return length > 1 && member?.kind === 'member' && isRouter(program.evaluate({ unit, id: member.object }));
  });
}

/** `router.get(path, handler)` in a helper, where neither could be resolved. */
function unresolvedPaths(program: Program, unit: FileUnit): readonly CallEvent[] {
  return operationsIn(program, unit, 'handler')
    .filter(({ call, callee }) => callee.operation.route?.is === 'http' && call.arguments.length > 1)
    .map(({ call }) => call);
}
