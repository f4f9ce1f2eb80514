/**
 * Recognises untyped injected clients: by their name or methods if the package depends on their library, or else by an unmistakable
 * call.
 */
import { handedIn, type ClientFamily, type HandedClient, type LibraryFacts, type Operation } from '../../catalog/index.ts';
import { literalProperty, methodCalls, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { defineQuery, exceeds } from '../../link/query/index.ts';
import { STARTS_WITH_DATA_VERB } from '../../link/sql/index.ts';
import {
  argument,
  dependsOn,
  filesMentioning,
  handedClient,
  instanceKind,
  meetsCatalogCondition,
  sqlText,
  unitsOf,
  valueName,
} from '../../link/values/index.ts';
import type { Abstract, Callee, CallRef, LibraryValue, Program } from '../../link/values/index.ts';
import type { ReachedCall } from '../calls/index.ts';
import { clientFamilyByCallShape } from './unmistakable-calls.ts';
import { isUnresolvedCallee } from './unresolved-clients.ts';

const { names, methods, tables, extended } = handedIn;

/**
 * The remote operation that an unresolved call on an injected client appears to be: `db.collection('orders').find().toArray()`,
 * `this.redis.multi().set(…).exec()`.
 */
export function injectedClientCall(program: Program, ref: CallRef, callee: Callee): ReachedCall | undefined {
  if (!isUnresolvedCallee(callee)) return undefined;
  const called = byReceiver(program, ref) ?? byMethod(program, ref) ?? byShape(program, ref);
  if (called?.is !== 'operation') return undefined;
  const operation = called.operations.find((one) => one.is === 'remote-call' && applies(program, ref, one));
  return operation === undefined
    ? undefined
    : { ref, callee: { is: 'operation', operation, library: called.library, name: called.name, on: called.on } };
}

function applies(program: Program, ref: CallRef, operation: Operation): boolean {
  return operation.when === undefined || meetsCatalogCondition(program, ref, operation, operation.when);
}

/** The names in the callee decide, so the result is the same for every caller. */
const byReceiver = defineQuery((program: Program, { unit, call }: CallRef) => meant(program, unit, call.callee, 0), {
  key: (_program, { call }) => call,
});

function meant(program: Program, unit: FileUnit, id: ValueId, depth: number): Abstract | undefined {
  const value = unit.value(id);
  if (value === undefined || exceeds(depth, 'summaries.clientChain')) return undefined;
  if (value.kind === 'awaited') return meant(program, unit, value.value, depth + 1);
  if (value.kind === 'result') return givenBy(program, unit, unit.call(value.call), depth);
  if (value.kind === 'this') return value.class === undefined ? extendedRepository(program, unit) : undefined;
  const named = byName(program, unit, unit.identifier(id));
  if (named !== undefined && value.kind === 'member' && [value.object, id].every((one) => isLocalLiteral(program, unit, one)))
    return undefined;
  if (named !== undefined || value.kind !== 'member' || typeof value.property !== 'string') return named;
  const object = meant(program, unit, value.object, depth + 1);
  return object && program.property(object, value.property);
}

/** Both `audit` and `audit.stripe` of `const audit = { stripe: { gaps: [] } }`. Such a member is no client, whatever its name. */
function isLocalLiteral(program: Program, unit: FileUnit, id: ValueId): boolean {
  const value = program.evaluate({ unit, id });
  return (value.is === 'object' || value.is === 'array') && value.ref.unit === unit;
}

/** `dataSource.getRepository(Order).extend(orderRepository)`: the methods of that object are called on the repository. */
function extendedRepository(program: Program, unit: FileUnit): LibraryValue | undefined {
  return extending(program).has(unit) ? clientOf(program, unit, extended.client) : undefined;
}

const EXTEND_METHOD = new RegExp(`\\b${extended.method}\\b`);

/** The files whose objects are passed to `.extend(…)` of a repository. */
const extending = defineQuery(
  (program: Program): ReadonlySet<FileUnit> => {
    return new Set(
      unitsOf(program, filesMentioning(program, EXTEND_METHOD)).flatMap((unit) =>
        methodCalls(unit, extended.method).flatMap(({ call, object }) => {
          const given = extended.word.test(valueName(unit, object)) ? argument(program, { unit, call }, 0) : undefined;
          return given?.is === 'object' ? given.ref.unit : [];
        }),
      ),
    );
  },
  { initial: new Set<FileUnit>() },
);

function givenBy(program: Program, unit: FileUnit, call: CallEvent | undefined, depth: number): Abstract | undefined {
  if (call === undefined) return undefined;
  const callee = meant(program, unit, call.callee, depth + 1);
  if (callee?.is !== 'operation') {
    const table = call.arguments.length > 0 ? tables.get(unit.callName(call)) : undefined;
    return table && clientOf(program, unit, table);
  }
  const kind = callee.operations.find(({ returns }) => returns !== undefined)?.returns;
  return kind === undefined ? undefined : { is: 'library', library: callee.library, kind, from: callee.on, injected: true };
}

const clientsNamed = defineQuery((_program: Program, word: string) => names.find((one) => one.word.test(word)));

function byName(program: Program, unit: FileUnit, word: string | undefined): LibraryValue | undefined {
  const named = word === undefined ? undefined : clientsNamed(program, word);
  return named?.clients.map((client) => clientOf(program, unit, client)).find((one) => one !== undefined);
}

/** `Order.findByPk(id)` of models in an object, `pool.query('select …')`. */
function byMethod(program: Program, ref: CallRef): Abstract | undefined {
  const callee = ref.unit.callee(ref.call);
  if (callee?.kind !== 'member' || typeof callee.property !== 'string') return undefined;
  const { property, object } = callee;
  const known = methods.find(
    ({ method, statement, filter }) =>
      method.test(property) &&
      (filter !== true || takesFilter(program, ref)) &&
      (statement === true ? takesStatement(program, ref) : /^[A-Z]/.test(ref.unit.identifier(object) ?? '')),
  );
  if (known === undefined) return undefined;
  const isInstalled = known.family.clients.some((one) => clientOf(program, ref.unit, one) !== undefined);
  const client = isInstalled ? clientOfFamily(program, ref.unit, known.family) : undefined;
  return client && program.property(client, property);
}

/** An object with `where` is the options of a SQL library. */
function takesFilter(program: Program, ref: CallRef): boolean {
  const [first] = ref.call.arguments;
  return (
    first === undefined || (argument(program, ref, 0)?.is === 'object' && literalProperty(ref.unit, first.value, 'where') === undefined)
  );
}

function takesStatement(program: Program, ref: CallRef): boolean {
  const first = argument(program, ref, 0);
  return first !== undefined && STARTS_WITH_DATA_VERB.test(sqlText(first) ?? '');
}

/** A value for the library's client, or undefined if the file's package does not depend on that library. */
function clientOf(program: Program, unit: FileUnit, client: HandedClient): LibraryValue | undefined {
  return program.binder.packageVersion(unit.path, client[0]) && handedClient(program, unit, client);
}

function byShape(program: Program, ref: CallRef): Abstract | undefined {
  const family = clientFamilyByCallShape(program, ref);
  if (family === undefined) return undefined;
  const client = clientOfFamily(program, ref.unit, family);
  const path = [...(family.path ?? []), family.method ?? ref.unit.callName(ref.call)];
  return client && path.reduce<Abstract>((value, name) => program.property(value, name), client);
}

/** A method's name and a package that only the lock file lists do not show which product is called. */
function clientOfFamily(program: Program, unit: FileUnit, family: ClientFamily): LibraryValue | undefined {
  const declared = family.clients.filter(([name]) => dependsOn(program, unit, name)).map((one) => clientOf(program, unit, one));
  return declared.find((one) => one !== undefined) ?? genericClient(program, family);
}

/** Whether the library only stands in for a client whose product is unknown. */
export function isGenericClient({ title }: LibraryFacts): boolean {
  return handedIn.unmistakable.some(({ family }) => family.title === title);
}

/** A stand-in client with the operations of the family's first library and a title that names no package. */
const genericClient = defineQuery((program: Program, { title, clients }: ClientFamily): LibraryValue | undefined => {
  const [[name, exported, itself]] = clients;
  const [model] = program.catalog.library(name, undefined);
  const kind = model?.exports[exported];
  if (model === undefined || kind === undefined) return undefined;
  const library: LibraryFacts = { ...model, title };
  return { is: 'library', library, kind: itself ?? instanceKind(library, kind), injected: true };
});
