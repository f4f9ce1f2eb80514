/** Decides whether a client may be used by code that the analysis does not follow. Advice must then be safe for any use. */
import { callersOf, unitsInScope } from '../../../link/callgraph/index.ts';
import { forwardSlice, search } from '../../../link/dataflow/index.ts';
import { CONTENTS, functionLiteral, operands, returnedIds, rootOf, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { defineLocalQuery, defineQuery, programOrFile } from '../../../link/query/index.ts';
import { UNMISTAKABLE_BEGIN } from '../../../link/sql/index.ts';
import { callees, passedValues, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program, Ref } from '../../../link/values/index.ts';

/** `createAdapter(redis, redis.duplicate())`, whether the catalog has the package or not. */
export function packageCallWith(program: Program, { unit, call }: CallRef): CallRef | undefined {
  return otherPackageCallWith(program, { unit, call }) ?? clientsPassedTo(program, unit, 'uncaught').get(call);
}

/** `new RedisStore({ client })`: any such call, except into a package that is known to leave failed commands uncaught. */
export function otherPackageCallWith(program: Program, { unit, call }: CallRef): CallRef | undefined {
  return clientsPassedTo(program, unit, 'unknown').get(call) ?? clientsPassedTo(program, unit, 'catalogued').get(call);
}

/** `migrate({ client: pool })`, where `migrate` comes from a package that the catalog lacks. */
function isPassedToUnknownPackage(program: Program, creation: CallRef): boolean {
  return clientsPassedTo(program, creation.unit, 'unknown').has(creation.call);
}

/** Whether code that is not analysed may send requests on the client. */
export function mayEscape(program: Program, creation: CallRef): boolean {
  return program.isSingleFile ? !staysInFile(program, creation) : isPassedToUnknownPackage(program, creation);
}

/** The analysed code has no BEGIN statement, and gives the client to no unknown package. */
export function runsNoTransaction(program: Program, creation: CallRef): boolean {
  return !anyContainsBegin(program, creation.unit) && !isPassedToUnknownPackage(program, creation);
}

/** Whether the client is not exported and only used as in `pool.query(…)`. `connect()` returns a connection that may leave the file. */
export function staysInFile(program: Program, { unit, call }: CallRef): boolean {
  const { ids, ends } = forwardSlice(program, unit, call.result, { edges: ['same'] });
  const isExported = unit.facts.exports.some((entry) => 'value' in entry && ids.has(entry.value));
  return !isExported && ends.length > 0 && ends.every((use) => use.as === 'object' && use.property !== 'connect');
}

const containsBegin = defineLocalQuery(({ index }: FileUnit): boolean => index.texts.some((text) => UNMISTAKABLE_BEGIN.test(text)));

const anyContainsBegin = defineQuery((program: Program, from: FileUnit): boolean => [...unitsInScope(program, from)].some(containsBegin), {
  key: programOrFile,
});

type PackageKind = 'catalogued' | 'uncaught' | 'unknown';

/** The creations of the clients in the arguments of every call into such a package, each with one such call. */
const clientsPassedTo = defineQuery(
  (program: Program, from: FileUnit, kind: PackageKind): ReadonlyMap<CallEvent, CallRef> => {
    const passed = [...unitsInScope(program, from)].flatMap((unit) =>
      unit.facts.calls
        .filter((call) => call.arguments.length > 0 && packageKindOf(program, { unit, call }) === kind)
        .flatMap((call) => call.arguments.map(({ value }) => ({ unit, id: value, to: { unit, call } }))),
    );
    const creations = new Map<CallEvent, CallRef>();
    search<Ref & { readonly to: CallRef }>(passed, {
      key: ({ unit, id }) => `${unit.path} ${id}`,
      matches: () => false,
      next: ({ to, ...ref }) => {
        const values = possibleValuesOf(program.evaluate(ref)).flatMap((value) =>
          value.is === 'parameter'
            ? passedValues(program, value, (_program, { unit, function: id }) => callersOf(program, { unit, function: id })).flat()
            : [value],
        );
        for (const creation of values.flatMap(creationsOf)) creations.set(creation, to);
        return [ref, ...values.flatMap((value) => (value.is === 'object' ? value.ref : []))]
          .flatMap(contentsOf)
          .map((inner) => ({ ...inner, to }));
      },
    });
    return creations;
  },
  { key: programOrFile, variant: (_program, _from, kind) => kind },
);

/** The members of an object or array, or the results of a function such as `createClient: () => redis`. */
function contentsOf({ unit, id }: Ref): readonly Ref[] {
  const value = unit.value(id);
  const returned = returnedIds(functionLiteral(unit, id)?.body ?? []);
  return [...returned, ...(value === undefined ? [] : operands(unit.facts, value, CONTENTS))].map((inner) => ({ unit, id: inner }));
}

/** A copy such as `redis.duplicate()` has the options of its original, so it stands for both. */
function creationsOf(value: Abstract): readonly CallEvent[] {
  if (value.is !== 'library' || value.creation === undefined) return [];
  return [value.creation.call, ...(value.from?.kind === value.kind ? creationsOf(value.from) : [])];
}

/** Undefined for a call of the project's own code, and for a request, whose arguments are data. */
function packageKindOf(program: Program, { unit, call }: CallRef): PackageKind | undefined {
  const id = rootOf(unit.facts, call.callee, ['member', 'callee', 'awaited']);
  const kind = unit.value(id)?.kind;
  const imported = kind === 'import' || kind === 'module' ? program.evaluate({ unit, id }).is : undefined;
  const [callee] = callees(program, { unit, call });
  if (imported === 'external' || callee?.is === 'external') return 'unknown';
  if (callee?.is === 'operation' && 'uncaughtOn' in callee.operation) return 'uncaught';
  if (callee?.is === 'operation') return callee.operation.is === 'remote-call' ? undefined : 'catalogued';
  return imported === 'library' || imported === 'operation' ? 'catalogued' : undefined;
}
