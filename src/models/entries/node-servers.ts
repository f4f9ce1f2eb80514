/** Finds the request listeners of servers that use no framework: `createServer(handler)` and `server.on('request', handler)`. */
import { operationsIn } from '../../link/callgraph/index.ts';
import { argumentIds, callsNamed, callsWithin, parameterIds, type FileUnit } from '../../link/ir/index.ts';
import { argument, callees, possibleValuesOf, textOf, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import type { Entry } from './entries.ts';
import { onlyFunctions } from './handlers.ts';

const FACTORY = 'createServer';

export function nodeServerEntries(program: Program, unit: FileUnit): readonly Entry[] {
  const listening = callsNamed(unit, ['on', 'addListener']).filter((call) => addsRequestListener(program, { unit, call }));
  return [...serverCreations(program, unit), ...listening].flatMap((call): readonly Entry[] => {
    const listener = argument(program, { unit, call }, -1);
    const handlers = listener === undefined ? [] : onlyFunctions(listener).filter((fn) => !passesToFramework(program, fn));
    return handlers.length === 0 ? [] : [{ by: 'request', what: FACTORY, paths: [], span: call.span, call, handlers }];
  });
}

function serverCreations(program: Program, unit: FileUnit): readonly CallRef['call'][] {
  if (!unit.facts.imports.some(({ specifier }) => /^(?:node:)?https?$/.test(specifier))) return [];
  return operationsIn(program, unit, 'value')
    .filter(
      ({ callee: { library, operation, on } }) => library.id === 'node-http' && operation.returns === 'server' && on?.kind !== 'server',
    )
    .map(({ call }) => call);
}

function addsRequestListener(program: Program, { unit, call }: CallRef): boolean {
  const id = unit.receiverId(call);
  if (id === undefined || textOf(unit.argument(call, 0)) !== 'request') return false;
  return possibleValuesOf(program.evaluate({ unit, id })).some(
    (value) => value.is === 'library' && value.library.id === 'node-http' && value.kind === 'server',
  );
}

/** `(request, response) => app(request, response)`. Middleware differs in that it also takes a callback. */
function passesToFramework(program: Program, { unit, function: id, frame }: FunctionValue): boolean {
  const [request, response] = parameterIds(unit, id);
  return callsWithin(unit, id).some((call) => {
    const ids = argumentIds(call);
    if (response === undefined || !ids.some((one, index) => one === request && ids[index + 1] === response)) return false;
    const takesCallback = ids.some((one) => unit.value(one)?.kind === 'function');
    return !takesCallback && callees(program, { unit, call, frame }).every(({ is }) => is !== 'function');
  });
}
