/** Whether an assignment such as `order.number = value` reaches the database. */
import { ENTITY_FLUSH, NON_STORING_QUERY, ROW_KEY } from '../../../link/heuristics/index.ts';
import { argumentId, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { callsLibrary } from '../code/calls.ts';
import type { FieldAssignment } from '../code/fields.ts';
import { stringAt } from '../code/values.ts';
import { looksLikeSave } from './remote-calls.ts';
import { sinksOf, type Sink } from './sinks.ts';

/** True if the function saves entities (`await order.save()`), is an ORM insert hook, or passes the object to a database write. */
export function isAssignmentPersisted(program: Program, unit: FileUnit, { container, function: fn }: FieldAssignment): boolean {
  const savesEntities = unit.callsIn(fn).some((call) => ENTITY_FLUSH.test(unit.callName(call)));
  return savesEntities || isInsertHook(program, unit, fn) || sinksOf(program, unit, container).some((sink) => storesAsRow(program, sink));
}

/** Matches `insertOne(order)` and `create({ data: order })`, but not `find(order)` or `save(row, { context: order })`. */
function storesAsRow(program: Program, { unit, call, keys }: Sink): boolean {
  if (keys.some((key) => !ROW_KEY.test(key)) || NON_STORING_QUERY.test(unit.callName(call))) return false;
  return looksLikeSave(unit, call) || callsLibrary(program, unit, call, 'database');
}

/** A hook is known by its name (`hooks: { beforeCreate }`), its decorator (`@BeforeInsert()`) or the call that registers it. */
function isInsertHook(program: Program, unit: FileUnit, id: FunctionId): boolean {
  const fn = unit.function(id);
  const decorators = (fn?.decorators ?? []).flatMap((decorator) => unit.identifier(unit.callOf(decorator)?.callee ?? decorator) ?? []);
  return [fn?.name ?? '', ...decorators, ...registrationNames(unit, id)].some((name) => program.catalog.terms('before-insert').has(name));
}

/** The name may be the method (`Order.beforeCreate(fn)`), the event (`addHook('beforeCreate', fn)`) or both (`pre('save', fn)`). */
function registrationNames(unit: FileUnit, hook: FunctionId): readonly string[] {
  const call = unit.passedTo(hook)?.call;
  if (call === undefined) return [];
  const method = unit.callName(call);
  const event = stringAt(unit, argumentId(call, 0)) ?? '';
  return [method, event, `${method} ${event}`];
}
