/**
 * What an ORM does about a record's version by itself. Sequelize and Mongoose can test and raise it, but only when a loaded record
 * is saved. TypeORM raises it in every update and never tests it, so the filter must.
 */
import { dominates, methodCalls } from '../../../link/ir/index.ts';
import { setsInterpolatedColumns } from '../../../link/sql/index.ts';
import { fieldsOf, possibleValuesOf, stringOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Field, LibraryValue, Program, Ref } from '../../../link/values/index.ts';
import { bodiesOf, spreadsOf } from '../requests/payload.ts';
import { argumentFactsOf } from './arguments.ts';
import { argumentsAt } from './callback-uses.ts';
import { definitionsOf, isOnSchema, modelClassOf, schemaOf, type ModelClass } from './models.ts';
import type { Access } from './operation.ts';
import { normaliseColumnName } from './statement.ts';

type Call = Pick<Access, 'ref' | 'callee'>;

/** Whether the call saves a loaded record, and throws if its version has changed since. */
export function savesWithVersion(program: Program, save: Call): boolean {
  const { methods = [], requestedBy = '' } = argumentFactsOf(save.callee).versionCheck ?? {};
  if (!methods.includes(save.callee.name)) return false;
  const { unit, call } = save.ref;
  const isRequested = methodCalls(unit, requestedBy).some(
    (request) => request.object === unit.receiverId(call) && dominates(unit, request.call, call),
  );
  return testsVersions(program, save, { isRequested });
}

/** The same for a record that `read` has loaded, where the call that saves it may be unresolved. */
export function isVersionedEntity(
  program: Program,
  read: Call,
  { entity, field }: { readonly entity?: Ref; readonly field?: string },
): boolean {
  return entity !== undefined && testsVersions(program, read, { isRequested: false }, field);
}

function testsVersions(program: Program, call: Call, { isRequested }: { readonly isRequested: boolean }, field?: string): boolean {
  const options = modelOptions(program, call);
  const settingOf = (term: 'tests-version' | 'names-version'): unknown => {
    const option = options.findLast(({ key }) => program.catalog.terms(term).has(key));
    const value = option && program.evaluate(option.ref);
    if (value?.is === 'constant') return value.value;
    return term === 'tests-version' && value !== undefined && field !== undefined ? coversField(program, value, field) : undefined;
  };
  return settingOf('names-version') !== false && (isRequested || Boolean(settingOf('tests-version')));
}

/** Mongoose's `['balance']` and `{ exclude: ['nickname'] }` select the fields whose change tests the version. */
function coversField(program: Program, setting: Abstract, field: string): boolean {
  const isExclusion = setting.is === 'object';
  const list = isExclusion ? program.property(setting, 'exclude') : setting;
  if (list.is !== 'array') return false;
  const literal = list.ref.unit.value(list.ref.id);
  const paths = literal?.kind === 'array' ? literal.elements.map(({ value: id }) => stringOf(program, { ...list.ref, id })) : [];
  const isListed = paths.some((path) => path?.split('.').map(normaliseColumnName).includes(normaliseColumnName(field)));
  return isListed !== isExclusion;
}

/** The options of the model's schema, of its class, or of `sequelize.define(name, columns, options)`. Later ones override. */
function modelOptions(program: Program, call: Call): readonly Field[] {
  const optionsFrom = (ref: CallRef, first: number): readonly Field[] =>
    argumentsAt(ref)
      .slice(first)
      .flatMap((given) => fieldsOf(program, given));
  const schema = schemaOf(program, call.callee.on);
  if (schema !== undefined) return [...optionsFrom(schema, 1), ...optionsSetOn(program, schema)];
  const model = classOfRecord(program, call.ref) ?? classOf(program, creationsOf(call));
  if (model !== undefined) return definitionsOf(program, model).flatMap((definition) => optionsFrom(definition, -1));
  return receiversOf(call).flatMap(({ kind, creation }) => (kind === 'model' && creation !== undefined ? optionsFrom(creation, 2) : []));
}

/** `schema.set(name, value)`. */
function optionsSetOn(program: Program, schema: CallRef): readonly Field[] {
  return methodCalls(schema.unit, 'set').flatMap(({ call }) => {
    const [name, ref] = argumentsAt({ ...schema, call });
    const key = name && ref && isOnSchema(program, { ...schema, call }, schema) ? stringOf(program, name) : undefined;
    return key === undefined || ref === undefined ? [] : { key, ref };
  });
}

/** Whether the ORM raises this column in an update that does not name it. `column` is normalised. */
export function raisesVersion(program: Program, access: Access, column: string): 'yes' | 'maybe' | 'no' {
  const { ref, callee, statement, operation } = access;
  if (callee.library.traits?.raisesVersion !== true || statement.sql !== undefined) return 'no';
  if (operation !== 'overwrite' && operation !== 'increment') return 'no';
  const model = classOf(program, [...statement.chain.map((call) => ({ ...ref, call })), ...creationsOf(access)]);
  const facts = model?.unit.class(model.class);
  const field = facts?.fields.find(({ name }) => normaliseColumnName(name) === column);
  if (model === undefined || field === undefined || field.decorators.length === 0) return column.endsWith('version') ? 'maybe' : 'no';
  const isVersion = field.decorators
    .flatMap((id) => model.unit.callOf(id) ?? [])
    .some((decorator) => program.catalog.terms('raised-by-update').has(model.unit.callName(decorator)));
  if (!isVersion) return 'no';
  // `update(filter, { ...card })` stores the version that was read instead.
  return hasUnresolvedData(program, access) ? 'maybe' : 'yes';
}

/** Whether the write may set columns besides the known ones: its data is unresolved, or has an unresolved spread. */
export function hasUnresolvedData(program: Program, { ref, statement }: Access): boolean {
  if (statement.written.length === 0) return true;
  if (statement.sql !== undefined) return setsInterpolatedColumns(statement.sql);
  return statement.chain
    .flatMap((call) => call.arguments.flatMap(({ value: id }) => bodiesOf(program, { ...ref, id })))
    .flatMap(spreadsOf)
    .some((spread) => program.evaluate(spread).is !== 'object');
}

/** The first model class that one of the calls takes, as `getRepository(Card)` does, or is made on. */
function classOf(program: Program, calls: readonly CallRef[]): ModelClass | undefined {
  const taken = calls.flatMap((ref) => argumentsAt(ref).slice(0, 1)).map((first) => program.evaluate(first));
  return taken.find((value) => value.is === 'class') ?? calls.map((ref) => modelClassOf(program, ref)).find(Boolean);
}

/** `Card` for `card.save()`, where `card` is an instance of that class. */
function classOfRecord(program: Program, { unit, call, frame }: CallRef): ModelClass | undefined {
  const id = unit.receiverId(call);
  const record =
    id === undefined ? undefined : possibleValuesOf(program.evaluate({ unit, id, frame })).find((one) => one.is === 'instance');
  return record && { is: 'class', unit: record.unit, class: record.class };
}

/** The call, and the calls that its receiver comes from. */
function creationsOf(call: Call): readonly CallRef[] {
  return [call.ref, ...receiversOf(call).flatMap(({ creation }) => creation ?? [])];
}

function receiversOf({ callee }: Call): readonly LibraryValue[] {
  const receivers: LibraryValue[] = [];
  for (let at = callee.on; at !== undefined; at = at.from) receivers.push(at);
  return receivers;
}
