/** Finds entry points that no library registers: those of the server conventions, and exports that a platform calls by name. */
import { EVENT_PARAMETER, EVENT_TYPE, HTTP_EVENT_TYPE, SCHEDULE_EVENT_TYPE } from '../../link/heuristics/index.ts';
import type { FileUnit, FunctionId } from '../../link/ir/index.ts';
import { possibleValuesOf, type FunctionValue, type Program } from '../../link/values/index.ts';
import { conventionCalls } from './convention-calls.ts';
import { conventionExports } from './convention-exports.ts';
import { functionsDeployedFrom } from './deployed-functions.ts';
import type { Entry } from './entries.ts';
import { nodeServerEntries } from './node-servers.ts';

export function fileEntries(program: Program, unit: FileUnit): readonly Entry[] {
  return [...conventionCalls(program, unit), ...nodeServerEntries(program, unit), ...entriesOfExports(program, unit)];
}

/** The handlers that the file exports under a server convention, or else its Lambda handlers. */
function entriesOfExports(program: Program, unit: FileUnit): readonly Entry[] {
  const { place, entries } = conventionExports(program, unit);
  if (entries.length === 0) return platformEntries(program, unit);
  if (place?.files.routesBelow !== undefined) return entries.flatMap((entry) => withoutWrappers(program, unit, entry));
  // An Amplify function can have any trigger. Only the type of its event parameter shows which.
  const [typed] = place?.convention.id === 'amplify' ? handlersByName(program, unit) : [];
  return typed === undefined ? entries : entries.map((entry) => ({ ...entry, by: typed.by }));
}

/** Narrows a route's handlers to the functions that its own file defines, if there are any. */
function withoutWrappers(program: Program, unit: FileUnit, entry: Entry): readonly Entry[] {
  const own = exported(program, unit, (name) => name === entry.what);
  return own.length === 0 ? [entry] : own.map((one) => entryOf(unit, one, entry.paths, entry.by));
}

/** The functions behind one export, for a handler that a manifest names. */
export function exportedEntries(program: Program, unit: FileUnit, name: string, by: Entry['by']): readonly Entry[] {
  return exported(program, unit, (other) => other === name).map((one) => entryOf(unit, one, [], by));
}

function platformEntries(program: Program, unit: FileUnit): readonly Entry[] {
  const deployed = new Map(functionsDeployedFrom(program, unit.path).map((one) => [one.exported, one]));
  if (deployed.size === 0) return handlersByName(program, unit);
  return exported(program, unit, (name) => deployed.has(name)).map((one) => {
    const [likely] = handlersByName(program, unit).filter(({ what }) => what === one.name);
    return entryOf(unit, one, [], deployed.get(one.name)?.by ?? likely?.by ?? 'message');
  });
}

/** Recognises a Lambda handler by its name and first parameter: `export const handler = async (event: APIGatewayProxyEvent) => …`. */
function handlersByName(program: Program, unit: FileUnit): readonly Entry[] {
  return exported(program, unit, (name) => name === 'handler').flatMap((one) => {
    const first = unit.function(one.function)?.parameters[0];
    const type = EVENT_TYPE.exec(first?.type?.text ?? '')?.[1] ?? (EVENT_PARAMETER.test(first?.name ?? '') ? 'Event' : undefined);
    if (type === undefined) return [];
    return [entryOf(unit, one, [], SCHEDULE_EVENT_TYPE.test(type) ? 'cron' : HTTP_EVENT_TYPE.test(type) ? 'request' : 'message')];
  });
}

function entryOf(unit: FileUnit, { name, function: id }: Exported, paths: readonly string[], by: Entry['by']): Entry {
  return { by, what: name, paths, span: unit.function(id)?.nameSpan ?? [0, 0], handlers: [{ is: 'function', unit, function: id }] };
}

interface Exported {
  readonly name: string;
  readonly function: FunctionId;
}

/** The exported functions of this file, including those passed to a wrapper: `export const GET = withSession(async (request) => …)`. */
function exported(program: Program, unit: FileUnit, isMeant: (name: string) => boolean): readonly Exported[] {
  return unit.facts.exports.flatMap((one) => {
    if (one.kind !== 'value' || !isMeant(one.name)) return [];
    const own = possibleValuesOf(program.evaluate({ unit, id: one.value })).filter(
      (value): value is FunctionValue => value.is === 'function' && value.unit === unit,
    );
    const ids = [...own.map((value) => value.function), ...wrappedFunctions(unit, one.value)];
    return [...new Set(ids)].map((id) => ({ name: one.name, function: id }));
  });
}

function wrappedFunctions(unit: FileUnit, id: number): readonly FunctionId[] {
  const call = unit.callOf(id);
  return (call?.arguments ?? []).flatMap((argument) => {
    const given = unit.value(argument.value);
    return given?.kind === 'function' ? [given.function] : [];
  });
}
