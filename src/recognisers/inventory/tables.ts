/** The table that a step accesses. */
import { MODEL_SUFFIX } from '../../link/heuristics/index.ts';
import { argumentId } from '../../link/ir/index.ts';
import { callees, stringOf, type Program } from '../../link/values/index.ts';
import { isPostgrestQuery, isRowStore, receiverName, type Access } from '../../models/side-effects/index.ts';
import { originsOf } from '../updates/index.ts';

/** The table that a statement accesses, if it has a name to show. `record.save()` has that of the read that loaded the record. */
export function tableShown(program: Program, access: Access): string | undefined {
  const { ref, callee, resource, statement } = access;
  if (!isRowStore(program, ref, callee) && !isPostgrestQuery(callee)) return undefined;
  if (resource.table !== undefined && /^[^:?*…]+$/.test(resource.table)) return resource.table;
  if (statement.sql !== undefined || statement.item !== undefined || takesSql(access)) return undefined;
  const read = access.operation === 'read' ? undefined : readOfRecord(program, access);
  if (read !== undefined) return tableShown(program, read);
  // A client that is known only by its calls has no table of its own.
  const collection = statement.chain.find((call) => ref.unit.callName(call) === 'collection')?.arguments[0];
  if (collection !== undefined) return stringOf(program, { ...ref, id: collection.value });
  // `Order.query().where(…).first()` starts at its model.
  const [head = ref.call] = statement.chain.toSorted((a, b) => a.span[1] - b.span[1]);
  // `Object.assign(new Order(), …).save()` and `source.getRepository(entity).save()` do not.
  const isBuiltin = callees(program, { ...ref, call: head }).some(({ is }) => is === 'builtin');
  if (isBuiltin || ref.unit.callName(head) === 'getRepository') return undefined;
  const name = receiverName({ ...ref, call: head.construct ? ref.call : head }) ?? '';
  // `Order` and `orderRepository` name a table. `db`, `manager` and `Model` do not.
  const stem = name.replace(MODEL_SUFFIX, '');
  return stem !== '' && (stem !== name || /^[A-Z][a-z]/.test(name)) ? stem : undefined;
}

/** The read that loaded the record on which a method is called, or that is passed to it. */
export function readOfRecord(program: Program, { ref: { unit, call, frame }, callee }: Access): Access | undefined {
  const records = [unit.receiverId(call) ?? [], callee.name === 'save' ? (argumentId(call, -1) ?? []) : []].flat();
  return records
    .flatMap((id) => originsOf(program, { unit, id, frame }, ['id']))
    .find(({ path }) => path.at(-1) === 'id' && path.length <= 2)?.read;
}

const takesSql = ({ callee: { operation } }: Access): boolean =>
  operation.is === 'remote-call' && typeof operation.effect === 'object' && 'sql' in operation.effect;
