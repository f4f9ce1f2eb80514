/** Indexes the plain writes of a function by table, so that a read is not compared with every write of a long transaction. */
import { groupBy } from '../../../link/ir/index.ts';
import { defineCallQuery, defineLocalQuery, defineQuery, traced, Truncated } from '../../../link/query/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { accessOf, type Access } from '../statements/operation.ts';
import { tableNameOf } from '../statements/selectors.ts';
import { tableKey } from '../statements/table.ts';
import { databaseCallee, type SessionCommand } from './session-commands.ts';

type Command = SessionCommand & { readonly ref: CallRef };

/** The commands in their order, but of the plain writes only those that may be on the table of `read`. */
export function commandsConcerning<C extends Command>(program: Program, commands: readonly C[], read: Access | undefined): readonly C[] {
  const byTable = read && writesByTable(program, commands);
  const writes = [tableKeyOf(read), ANY_TABLE].flatMap((table) => byTable?.get(table) ?? []);
  return [...positionsOf(commands).others, ...writes].sort((a, b) => a - b).flatMap((position) => commands[position] ?? []);
}

/** The statement that takes a lock. */
export const lockedBy = defineCallQuery((program: Program, ref: CallRef): { readonly locked: Access | undefined } => {
  const callee = databaseCallee(program, ref);
  return { locked: callee && accessOf(program, ref, callee) };
});

/** For a write whose analysis reached a limit. That limit must mark only the reads after it. */
const ANY_TABLE = Symbol('any table');

const positionsOf = defineLocalQuery((commands: readonly Command[]): Record<'writes' | 'others', readonly number[]> => {
  const groups = groupBy([...commands.keys()], (position) => commands[position]?.kind === 'write');
  return { writes: groups.get(true) ?? [], others: groups.get(false) ?? [] };
});

const writesByTable = defineQuery((program: Program, commands: readonly Command[]): ReadonlyMap<string | symbol, readonly number[]> =>
  groupBy(positionsOf(commands).writes, (position) => {
    const write = commands[position];
    const table = traced(() => tableKeyOf(write && lockedBy(program, write.ref).locked));
    return table instanceof Truncated ? ANY_TABLE : table;
  }),
);

function tableKeyOf(access: Access | undefined): string {
  return tableKey((access && tableNameOf(access)) ?? '');
}
