/** State that a package keeps in the process, and files on its disk. */
import { diskUploads, fileSystem, localStores } from '../../catalog/index.ts';
import { flowsFrom } from '../../link/dataflow/index.ts';
import { DISPOSABLE_PATH, snakeCase } from '../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentId,
  argumentIds,
  callsNamed,
  callsWithin,
  conditionsUpTo,
  EXPRESSION,
  literalProperty,
  usesIn,
} from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../link/ir/index.ts';
import {
  callees,
  optionAt,
  possibleValuesOf,
  runsWhenDeployed,
  variableNamesOf,
  type Abstract,
  type Program,
} from '../../link/values/index.ts';
import { quoted, type ServedCode, at } from '../served/index.ts';
import type { Row } from './row.ts';

export function localStoresIn(program: Program, unit: FileUnit, code: ServedCode): readonly Row[] {
  const hasStore = unit.facts.values.some(
    (value) =>
      (value.kind === 'import' || value.kind === 'module') && (localStores.has(value.specifier) || value.specifier === diskUploads.package),
  );
  const isLive = (call: CallEvent): boolean => runsWhenDeployed(program, unit, call);
  return [
    ...(hasStore ? unit.facts.calls : []).filter(isLive).flatMap((call) => {
      const row = packageStore(program, unit, call);
      return row === undefined || mayBeFallback(program, unit, call) ? [] : row;
    }),
    ...callsNamed(unit, [...fileSystem.writes.keys()])
      .filter(isLive)
      .flatMap((call) => fileWrite(program, unit, call, code) ?? []),
  ];
}

/** `url ? new RateLimiterRedis(…) : new RateLimiterMemory(…)`: the function chooses between this store and one that may be shared. */
function mayBeFallback(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const [name, member] = exportAt(unit, call.callee) ?? [];
  if (name === undefined || conditionsUpTo(unit, call, call.function).length === 0) return false;
  return callsWithin(unit, call.function).some((other) => {
    const [otherName, otherMember] = exportAt(unit, other.callee) ?? [];
    return otherName === name && (other.construct || otherMember === member) && packageStore(program, unit, other) === undefined;
  });
}

/** The package and export that an expression names. */
function exportAt(unit: FileUnit, start: ValueId | undefined): readonly [string, string] | undefined {
  const path: string[] = [];
  for (let value = unit.value(start); value !== undefined;) {
    if (value.kind === 'import' || value.kind === 'module') {
      const names = [...(value.kind === 'import' ? [value.name] : []), ...path].filter((name) => name !== '*' && name !== 'default');
      return [value.specifier, names.join('.') || 'default'];
    }
    if (value.kind === 'member') path.unshift(String(value.property));
    value = unit.value(value.kind === 'member' ? value.object : value.kind === 'awaited' ? value.value : undefined);
  }
  return undefined;
}

/** `rateLimit({ max: 5 })` or `app.register(rateLimit, { max: 5 })`. */
function packageStore(program: Program, unit: FileUnit, call: CallEvent): Row | undefined {
  const [created, options] = unit.callName(call) === 'register' ? argumentIds(call) : [call.callee, ...argumentIds(call)];
  const [name = '', member = ''] = exportAt(unit, created) ?? [];
  const location = at({ unit, call });
  const row = { kind: 'process-state', location, also: [], parts: [{ location, label: 'the local store' }], stakes: 'data' } as const;
  if (name === diskUploads.package) {
    const folder = literalProperty(unit, options, diskUploads.folderOptions.get(member) ?? '');
    if (folder === undefined || isDisposable(program, unit, folder)) return undefined;
    return {
      ...row,
      text: `${quoted(name)} saves uploaded files on the disk of the replica that receives them.`,
      owner: diskUploads,
      weight: 2,
    };
  }
  const facts = localStores.get(name);
  if (facts?.exports.includes(member) !== true) return undefined;
  // A limiter that is an option of another stands in while that one's store is down.
  if (
    usesIn(unit)
      .get(call.result)
      ?.some((use) => use.as === 'property' && use.key === 'insuranceLimiter') === true
  )
    return undefined;
  const given = options === undefined ? undefined : program.evaluate({ unit, id: options });
  if (given !== undefined && !facts.unless.every((path) => isUnset(program, given, path))) return undefined;
  return {
    ...row,
    text: `${quoted(name)} keeps its ${facts.keeps} in each process's memory, as no shared store is set.`,
    owner: facts,
    weight: 8,
  };
}

/** False if the options are not all known. A list has no options. */
function isUnset(program: Program, options: Abstract, path: string): boolean {
  const [head = '', ...rest] = path.split('.');
  return possibleValuesOf(options).every((one) => {
    if (one.is === 'array' || one.is === 'undefined') return true;
    return head !== '' && isUnsetBelow(program, optionAt(program, one, head), rest.join('.'));
  });
}

function isUnsetBelow(program: Program, value: Abstract, path: string): boolean {
  return path === '' ? value.is === 'undefined' : isUnset(program, value, path);
}

/** A file that a request or job writes, unless it is temporary or the function removes a file. */
function fileWrite(program: Program, unit: FileUnit, call: CallEvent, code: ServedCode): Row | undefined {
  const name = unit.callName(call);
  const position = fileSystem.writes.get(name);
  const path = position === undefined ? undefined : argumentId(call, position);
  const writer = { unit, function: call.function };
  const isOfFileSystem = callees(program, { unit, call }).some((one) => one.is === 'external' && fileSystem.packages.includes(one.package));
  if (path === undefined || !isOfFileSystem || !code.isReached(writer) || isDisposable(program, unit, path)) return undefined;
  const host = code.hostOf(writer);
  if (
    DISPOSABLE_PATH.test(snakeCase(host.ownName)) ||
    callsWithin(unit, host.fn.id).some((one) => fileSystem.removals.includes(unit.callName(one)))
  )
    return undefined;
  return {
    kind: 'process-state',
    text: `${quoted(host.name)} writes a file on the replica that runs it, with ${quoted(name)}.`,
    location: at({ unit, call }),
    also: [],
    parts: [{ location: at({ unit, call }), label: 'writes a local file' }],
    owner: host.fn,
    stakes: 'data',
    weight: 2,
  };
}

/** Whether a name or text that the path is built from says so. */
function isDisposable(program: Program, unit: FileUnit, path: ValueId): boolean {
  return flowsFrom(unit, path, {
    edges: [...EXPRESSION, ...ALIAS],
    matches: (value, id) => {
      const known = program.evaluate({ unit, id });
      const texts = [
        unit.identifier(id) ?? '',
        ...variableNamesOf(unit, id),
        ...(value.kind === 'template' ? value.quasis : []),
        known.is === 'constant' ? String(known.value) : '',
      ];
      return texts.some((text) => DISPOSABLE_PATH.test(snakeCase(text)));
    },
  }).found;
}
