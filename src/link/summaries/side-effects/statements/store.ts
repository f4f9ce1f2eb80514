/** Finds the table, model, collection or key that a call accesses. */
import type { CallEvent } from '../../../../extract/file-facts.ts';
import { TABLE_METHOD } from '../../../heuristics/lock-queries.ts';
import { chainOf, methodOf } from '../../../ir/chain.ts';
import type { FileUnit } from '../../../ir/unit.ts';
import { firstTable } from '../../../sql/clauses.ts';
import type { CallRef, LibraryValue, Ref } from '../../../values/abstract.ts';
import { callees, type OperationCallee } from '../../../values/callee.ts';
import type { Program } from '../../../values/program.ts';
import { receiverOf, namesInChain } from '../../../values/words.ts';
import { itemRequest } from './item.ts';
import { keyText, type KeyText } from './key-text.ts';
import { memberSent } from '../requests/payload.ts';
import type { Statement } from './statement.ts';

/** What was read or written: a library, and the table where it is known. */
export interface Store {
  readonly library: string;
  readonly table?: string;
  /** The key in a key-value or object store, or the URL of a request. */
  readonly key?: KeyText;
}

/** The resource that a call accesses: its library, and its table and key where they are known. */
export function storeOf(
  program: Program,
  ref: CallRef,
  callee: OperationCallee,
  { sql, item = itemRequest(program, ref, callee) }: Pick<Statement, 'sql' | 'item'>,
): Store {
  const table = firstTable(sql ?? '') ?? item?.table ?? modelOf(program, ref, callee.on) ?? chainedTable(program, ref);
  const key = keyArgument(program, ref, callee);
  const store = { library: callee.library.id, ...(table !== undefined && { table }) };
  if (key === undefined) return store;
  let text: KeyText | undefined;
  return {
    ...store,
    // Reconstructing a key is expensive, and most readers need only the library or the table.
    get key(): KeyText {
      return (text ??= keyText(program, key));
    },
  };
}

function keyArgument(program: Program, ref: CallRef, { library: { category } }: OperationCallee): Ref | undefined {
  if (category === 'cloud') return memberSent(program, ref, (name) => name === 'Key');
  const [first] = category === 'cache' || category === 'http' ? ref.call.arguments : [];
  return first && { unit: ref.unit, id: first.value, frame: ref.frame };
}

/** Whether the call accesses a database, or a table of a client that also offers other services. */
export function isRowStore(program: Program, ref: CallRef, callee: OperationCallee): boolean {
  return callee.library.category === 'database' || callee.on?.kind === 'table' || itemRequest(program, ref, callee) !== undefined;
}

/** `orders` in `this.orders.save(order)`. */
export function receiverName({ unit, call }: CallRef): string | undefined {
  return namesInChain(unit, receiverOf(unit, call) ?? -1).at(-1);
}

/** Whether two resources have the same library, and their tables are not known to differ. Keys are not compared. */
export function mayBeSameStore(a: Store, b: Store): boolean {
  return a.library === b.library && (a.table === undefined || b.table === undefined || a.table === b.table);
}

const tables = /^(model|collection|repository|document|table)$/;

/** `model('Job', schema)`, `getRepository(Job)`, `collection('jobs')`: its name, or the place where it was made; `prisma.job`. */
function modelOf(program: Program, { unit, call }: CallRef, on: LibraryValue | undefined): string | undefined {
  for (let at = on; at !== undefined; at = at.from) {
    if (!tables.test(at.kind)) continue;
    const { creation } = at;
    if (creation !== undefined && creation.call === at.from?.creation?.call) return at === on ? propertyBefore(unit, call) : undefined;
    if (creation === undefined) return at === on && at.from !== undefined ? propertyBefore(unit, call) : undefined;
    const name = nameGiven(program, creation);
    if (name !== undefined) return name;
    if (at.kind !== 'document') return `${creation.unit.path}:${String(creation.call.span[0])}`;
  }
  return undefined;
}

/** As it is written, or behind the name of a tenant: `${tenant}.orders`. */
function nameGiven(
  program: Program,
  {
    unit,
    call: {
      arguments: [first],
    },
    frame,
  }: CallRef,
): string | undefined {
  if (first === undefined) return undefined;
  const ref = { unit, id: first.value, frame };
  const name = program.evaluate(ref);
  return name.is === 'constant' ? String(name.value).split('.').at(-1) : /^\*[._:-](\w+)$/.exec(keyText(program, ref).pattern)?.[1];
}

function propertyBefore(unit: FileUnit, call: CallEvent): string | undefined {
  const callee = unit.facts.values[call.callee];
  const object = callee?.kind === 'member' ? unit.facts.values[callee.object] : undefined;
  return object?.kind === 'member' && typeof object.property === 'string' ? object.property : undefined;
}

/** `db('accounts')`, `db.from('accounts')`, `db.insert(accounts)`. */
function chainedTable(program: Program, { unit, call, frame }: CallRef): string | undefined {
  for (const one of chainOf(program, unit, call)) {
    // `this.db('accounts')` calls the client itself, as `db('accounts')` does.
    const called = program.evaluate({ unit, id: one.callee, frame });
    const method = called.is === 'library' && called.library.category === 'database' ? undefined : methodOf(unit, one);
    const [first] = one.arguments;
    if (
      first === undefined ||
      (method === undefined ? isClientFactoryCall(program, { unit, call: one, frame }) : !TABLE_METHOD.test(method))
    )
      continue;
    const name = program.evaluate({ unit, id: first.value, frame });
    if (name.is === 'constant' && typeof name.value === 'string') return name.value;
    const written = unit.facts.values[first.value];
    if (method !== undefined && written?.kind === 'import' && written.name !== 'default') return written.name;
  }
  return undefined;
}

/** Whether the call creates a client, as `drizzle(url)` does. Such a call starts the method chain of every statement on that client. */
export function isClientFactoryCall(program: Program, ref: CallRef): boolean {
  return callees(program, ref).some((callee) => callee.is === 'operation' && callee.operation.is === 'client');
}
