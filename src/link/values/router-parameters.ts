/** Parameters that hold a router: those of plugins, and untyped ones on which routes are registered. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import type { CallEvent, FunctionId, ValueId } from '../../extract/file-facts.ts';
import { ERROR_FIRST_PARAMETER } from '../heuristics/callbacks.ts';
import { argumentIds, callsNamed } from '../ir/calls.ts';
import { literalProperty } from '../ir/literals.ts';
import { append } from '../ir/group-by.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';
import { possibleValuesOf, type Abstract, type LibraryValue, type ParameterValue, type Ref } from './abstract.ts';
import { annotationsIn } from './annotations.ts';
import { libraryCalleeOf } from './callee.ts';
import { frameworksUsedBy, webFrameworksOf } from './frameworks.ts';
import { passedValues } from './passed-values.ts';
import type { Program } from './program.ts';
import { previousCallInChain, textOf } from './words.ts';

export const ROUTE_METHODS: readonly string[] = ['get', 'post', 'put', 'patch', 'delete', 'del', 'all'];

/** Resolves `ref`, which evaluates to `parameter`, to a router. Undefined if there is no evidence that it is one. */
export function routerParameter(program: Program, ref: Ref, parameter: ParameterValue): LibraryValue | undefined {
  const isFirst = parameter.index === 0 && parameter.path.length === 0;
  const library =
    (isFirst ? frameworkOfPlugin(program, parameter.unit, parameter.function) : undefined) ?? frameworkFromUsage(program, ref, parameter);
  const kind = library?.routing?.router;
  return library === undefined || kind === undefined ? undefined : { is: 'library', library, kind, injected: true, parameter };
}

/** The framework for which the function is a plugin, judged by its type, its first parameter's name or the call that receives it. */
function frameworkOfPlugin(program: Program, unit: FileUnit, id: FunctionId): LibraryFacts | undefined {
  const fn = unit.function(id);
  const type = annotationsIn(unit).get(fn?.value ?? -1)?.text ?? '';
  const declared = webFrameworksOf(program.catalog).find(({ routing }) => {
    const { type: start, parameter } = routing?.plugins ?? {};
    return (start !== undefined && type.includes(start)) || (parameter !== undefined && parameter === fn?.parameters[0]?.name);
  });
  const call = unit.passedTo(id)?.call;
  if (declared !== undefined || call === undefined) return declared;
  const operation = libraryCalleeOf(program, { unit, call })?.operation;
  const name = operation?.is === 'value' ? operation.pluginOf : undefined;
  return webFrameworksOf(program.catalog).find(({ packages }) => name !== undefined && packages.includes(name));
}

/**
 * Infers the framework from the routes registered on the parameter. Callers are searched only if several frameworks are in use, or if no
 * handler could be resolved.
 */
function frameworkFromUsage(program: Program, { unit, id }: Ref, parameter: ParameterValue): LibraryFacts | undefined {
  const calls = routeShapedCalls(unit).get(id);
  const used = calls === undefined ? [] : frameworksUsedBy(program, unit).filter(({ routing }) => routing?.router !== undefined);
  if (calls === undefined || used.length === 0) return undefined;
  if (used.length === 1 && calls.some((call) => passesHandler(program, unit, call))) return used[0];
  const passed = calls.some(({ used: result }) => result === 'dropped') ? passedValues(program, parameter).flat() : [];
  return used.find((library) => passed.some((value) => value.is === 'library' && value.library === library));
}

/**
 * Calls that look like route registrations, keyed by the receiver `app`: `app.get('/orders', list)`, `app.route('/orders').get(list)` and
 * `app.route({ method, url, handler })`.
 */
export const routeShapedCalls = defineLocalQuery((unit: FileUnit): ReadonlyMap<ValueId, readonly CallEvent[]> => {
  const found = new Map<ValueId, CallEvent[]>();
  for (const call of callsNamed(unit, [...ROUTE_METHODS, 'route'])) {
    if (call.used === 'awaited' || call.used === 'chained' || !hasRouteArguments(unit, call)) continue;
    const receiver = unit.receiverId(startOfChain(unit, call));
    if (receiver !== undefined) append(found, receiver, call);
  }
  return found;
});

function hasRouteArguments(unit: FileUnit, call: CallEvent): boolean {
  const [first = -1, ...others] = argumentIds(call);
  if (unit.callName(call) === 'route') return ['method', 'url'].every((key) => literalProperty(unit, first, key) !== undefined);
  const start = startOfChain(unit, call);
  if (unit.callName(start) === 'route') return isPath(unit, start.arguments[0]?.value);
  // restify also takes the path as an option.
  return others.length > 0 && isPath(unit, literalProperty(unit, first, 'path') ?? first);
}

/** Whether the value looks like a route path: `'/orders'`, `''`, or a template such as `${prefix}/orders`. */
function isPath(unit: FileUnit, id: ValueId | undefined): boolean {
  return /^\??(?:\/|$)/.test(textOf(unit.value(id)) ?? ' ');
}

function startOfChain(unit: FileUnit, call: CallEvent): CallEvent {
  let start = call;
  for (let at = previousCallInChain(unit, start); at !== undefined; at = previousCallInChain(unit, start)) {
    if (![...ROUTE_METHODS, 'route', 'use'].includes(unit.callName(at))) break;
    start = at;
  }
  return start;
}

/** Whether the call passes a route handler. An error-first function does not count, because it is the callback of a client. */
export function passesHandler(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const last = argumentIds(call).at(-1) ?? -1;
  const wrapper = unit.callOf(last);
  const candidates = [literalProperty(unit, last, 'handler') ?? last, ...(wrapper === undefined ? [] : argumentIds(wrapper))];
  return candidates.some((id) => possibleValuesOf(program.evaluate({ unit, id })).some(isHandler));
}

function isHandler(value: Abstract): boolean {
  return value.is === 'function' && !ERROR_FIRST_PARAMETER.test(value.unit.function(value.function)?.parameters[0]?.name ?? '');
}
