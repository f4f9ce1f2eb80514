/** The functions that run before a route's handlers without being among its arguments. */
import { callsBehind, sourcesOf } from '../../link/dataflow/index.ts';
import { MIDDLEWARE_REGISTRATION } from '../../link/heuristics/index.ts';
import { argumentIds, endsBefore, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { calleeText, possibleValuesOf, textOf, valueName, type FunctionValue, type Program } from '../../link/values/index.ts';
import { entriesIn, type Entry } from './entries.ts';

/** `app.use('/hooks', verify)`, `{ preHandler: [verify] }`, `@UseGuards(Verify)`, `export const POST = verified(handler)`. */
export function middlewareOf(program: Program, unit: FileUnit, entry: Entry): readonly FunctionValue[] {
  const mounted = entriesIn(program, unit)
    .filter((other) => isMountedBefore(unit, other, entry))
    .flatMap(({ handlers }) => handlers);
  const { ids } = sourcesOf(unit, attachedTo(unit, entry), { edges: ['argument', 'callee', 'array', 'property'] });
  const attached = ids
    .flatMap((id) => possibleValuesOf(program.evaluate({ unit, id })))
    .flatMap((value): readonly FunctionValue[] => {
      if (value.is !== 'class') return value.is === 'function' ? [value] : [];
      const hooks = value.unit.class(value.class)?.methods.filter(({ name }) => name === 'canActivate' || name === 'intercept');
      return (hooks ?? []).map((method) => ({ is: 'function', unit: value.unit, function: method.function }));
    });
  return [...mounted, ...attached].filter((fn) => !entry.handlers.some((own) => own.unit === fn.unit && own.function === fn.function));
}

/** The calls that make a route's middleware or wrap its handler: `app.post(path, verifier(), handler)`, `POST = verified(handler)`. */
export function attachedCalls(unit: FileUnit, entry: Entry): readonly CallEvent[] {
  const mounted = unit.callsIn(entry.call?.function).filter((call) => isMountedBefore(unit, { call, what: calleeText(unit, call) }, entry));
  const given = [...mounted, ...(entry.call ? [entry.call] : [])].flatMap((call) => argumentIds(call));
  return callsBehind(unit, [...attachedTo(unit, entry), ...given], { edges: ['argument', 'array', 'property'] });
}

function attachedTo(unit: FileUnit, { call, what }: Entry): readonly ValueId[] {
  if (call === undefined) return unit.facts.exports.flatMap((one) => (one.kind === 'value' && one.name === what ? [one.value] : []));
  const method = unit.facts.functions.find(({ decorators }) => decorators.includes(call.result));
  if (method !== undefined) return [...method.decorators, ...(unit.class(method.class)?.decorators ?? [])];
  return argumentIds(call).filter((id) => unit.value(id)?.kind === 'object');
}

function isMountedBefore(unit: FileUnit, { call, what }: Pick<Entry, 'call' | 'what'>, route: Entry): boolean {
  if (call === undefined || call.function !== route.call?.function || !endsBefore(call, route)) return false;
  if (!MIDDLEWARE_REGISTRATION.test(what)) return false;
  const [own, other] = [call, route.call].map((one) => valueName(unit, unit.receiverId(one) ?? one.callee));
  const prefix = textOf(unit.argument(call, 0)) ?? '';
  return own === other && (!prefix.startsWith('/') || route.paths.some((path) => path.includes(prefix.replace(/\/?\*$/, ''))));
}
