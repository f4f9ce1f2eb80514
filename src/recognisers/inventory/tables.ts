/** The table that a step accesses. */
import type { Program } from '../../link/values/program.ts';
import { receiverOf } from '../../link/values/words.ts';
import type { Access } from '../../models/side-effects/statements/operation.ts';
import { isPostgrestQuery } from '../../models/side-effects/statements/postgrest.ts';
import { tableNameOf } from '../../models/side-effects/statements/selectors.ts';
import { isRowStore, receiverName } from '../../models/side-effects/statements/store.ts';
import { originsOf } from '../updates/index.ts';

/** The table that a statement accesses, if it has a name to show. `record.save()` has that of the read that loaded the record. */
export function tableShown(program: Program, access: Access): string | undefined {
  const { ref, callee, resource, statement } = access;
  if (!isRowStore(program, ref, callee) && !isPostgrestQuery(callee)) return undefined;
  if (resource.table !== undefined && !/[:?*]/.test(resource.table)) return resource.table;
  if (statement.sql !== undefined || takesSql(access)) return undefined;
  const read = access.operation === 'read' ? undefined : readOfRecord(program, access);
  if (read !== undefined) return tableShown(program, read);
  // `Order.query().where(…).first()` starts at its model.
  const [head = ref.call] = statement.chain.toSorted((a, b) => a.span[1] - b.span[1]);
  return receiverName({ ...ref, call: head.construct ? ref.call : head }) ?? tableNameOf(access);
}

/** The read that loaded the record on which a method is called, or that is passed to it. */
export function readOfRecord(program: Program, { ref: { unit, call, frame }, callee }: Access): Access | undefined {
  const records = [receiverOf(unit, call) ?? [], callee.name === 'save' ? (call.arguments.at(-1)?.value ?? []) : []].flat();
  return records
    .flatMap((id) => originsOf(program, { unit, id, frame }, ['id']))
    .find(({ path }) => path.at(-1) === 'id' && path.length <= 2)?.read;
}

const takesSql = ({ callee: { operation } }: Access): boolean =>
  operation.is === 'remote-call' && typeof operation.effect === 'object' && 'sql' in operation.effect;
