/** The unique keys that a sequence of SQL migrations leaves in place. */
import { splitValues } from './clauses.ts';
import { regionsOf } from './regions.ts';

/** A primary key, unique constraint or unique index. Names are in the form that `schemaName` gives. */
export interface UniqueKey {
  readonly table: string;
  readonly columns: readonly string[];
  readonly isPrimary?: boolean;
  /** `columns` are the words of its declaration, of which any may be a column. */
  readonly isLoose?: boolean;
  /** It covers only some rows, or its declaration was not understood. Without `columns`, it may be on any. */
  readonly isUncertain?: boolean;
}

/** The table of a key whose declaration does not name one. */
export const ANY_TABLE = '*';

interface NamedKey extends UniqueKey {
  /** The names by which a later migration may drop it. */
  readonly names: readonly string[];
}

/** A name without schema, quotes, case and underscores, so that `public.order_items` equals `orderItems`. */
export function schemaName(name: string): string {
  return (name.split('.').at(-1) ?? '').replaceAll(/[\s_"`[\]]/g, '').toLowerCase();
}

/** Normalises a table name, so that `public.gift_cards`, `giftCards` and the model `GiftCard` are equal. */
export function tableKey(name: string): string {
  if (name.includes(':')) return name;
  return schemaName(name)
    .replace(/(?<=ss|x|tch|sh|tus)es$|(?<!s|tu)s$/, '')
    .replace(/ie$/, 'y');
}

/** Applies the migrations in the given order. Partial indexes, indexes on expressions and exclusion constraints are uncertain. */
export function keysOfMigrations(migrations: readonly string[]): readonly UniqueKey[] {
  const texts = migrations.map(withoutCopyData);
  return [...texts.flatMap(statementsOf).reduce(applyOrDoubt, []), ...texts.flatMap(keysInStrings)];
}

const KEY_WORD = /\b(?:unique\b|primary key\b|exclude \()/g;

/** The rows of a dump are not SQL, and may hold a lone quote. */
function withoutCopyData(migration: string): string {
  return migration.replaceAll(/ FROM stdin;$[\s\S]*?(?:^\\\.$|(?![\s\S]))/gim, ';');
}

/** A statement that mentions more keys than were read from it gets an uncertain one. */
function applyOrDoubt(before: readonly NamedKey[], statement: string): readonly NamedKey[] {
  const after = applyStatement(before, statement);
  const count = statement.replaceAll(/drop primary key|unique(?= primary key)|(?<=primary key )unique/g, '').match(KEY_WORD)?.length ?? 0;
  if (count === 0) return after;
  const firstAdded = after.at(-count);
  return firstAdded === undefined || before.includes(firstAdded) ? [...after, ...unreadKeys(statement)] : after;
}

/** `EXECUTE 'CREATE UNIQUE INDEX …'`. */
function keysInStrings(migration: string): readonly NamedKey[] {
  if (!/\b(?:exec|execute|prepare)\b/i.test(migration)) return [];
  return regionsOf(migration.split(ROLLBACK_SECTION, 1).join())
    .filter(({ kind, text }) => kind === 'string' && /\b(?:create unique|(?:create|alter) table)\b/i.test(text) && /\bunique\b/i.test(text))
    .flatMap(({ text }) => unreadKeys(text.toLowerCase().replaceAll(MODIFIER, '')));
}

function unreadKeys(statement: string): readonly NamedKey[] {
  const tables = (statement.match(/(?<=\b(?:table|on) )[\w."`[\]]+/g) ?? [ANY_TABLE]).map(schemaName);
  const columns = [...new Set(statement.match(/\w+/g))].map(schemaName);
  return [...new Set(tables)].map((table) => ({ table, columns, names: [], isLoose: true, isUncertain: true }));
}

export const ROLLBACK_SECTION = /^--[ \t]*(?:migrate:|\+goose |\+migrate )?down(?: migration)?[ \t]*$/im;
const MODIFIER = / (?:if (?:not )?exists|concurrently|(?:non)?clustered|only|unlogged|nulls (?:not )?distinct|using \w+)\b/g;

/** In lower case, with single spaces, and without comments, strings, quotes and modifiers. */
export function statementsOf(migration: string): readonly string[] {
  const [forward = ''] = migration.split(ROLLBACK_SECTION);
  return regionsOf(forward)
    .map(({ kind, text }) => (kind === 'code' || kind === 'name' ? text : ' '))
    .join('')
    .toLowerCase()
    .replaceAll(/["`]/g, '')
    .replaceAll('(', ' (')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(MODIFIER, '')
    .split(';')
    .map((statement) => statement.trim());
}

function applyStatement(keys: readonly NamedKey[], statement: string): readonly NamedKey[] {
  const [, verb, rest = ''] = /\b((?:create|alter|drop) table|(?:create unique|alter|drop) index) (.*)/.exec(statement) ?? [];
  const [first = ''] = rest.split(' ', 1);
  const subject = schemaName(first);
  const body = rest.slice(first.length + 1);
  switch (verb) {
    case 'create table':
      return [...keys, ...splitValues(body.slice(1)).flatMap((definition) => keyDefinedBy(subject, definition.trim()))];
    case 'alter table':
      return splitValues(body).reduce((current, action) => alterTable(current, subject, action.trim()), keys);
    case 'create unique index': {
      const [, table, definition = ''] = /\bon ([\w.]+) \((.*)/.exec(rest) ?? [];
      if (table === undefined) return keys;
      const [columns = ''] = definition.split(')', 1);
      const key = namedKey(schemaName(table), columns, first === 'on' ? undefined : first);
      if (!columns.includes('(') && !/\bwhere\b/.test(rest)) return [...keys, key];
      return [...keys, loosened(key, definition)];
    }
    case 'alter index':
      return body.startsWith('rename to ') ? renameKey(keys, subject, body.slice('rename to '.length)) : keys;
    case 'drop table':
      return keys.filter(({ table }) => !namesIn(rest).includes(table));
    case 'drop index':
      return keys.filter(({ names }) => !namesIn(rest).some((name) => names.includes(name)));
    default:
      return keys;
  }
}

function alterTable(keys: readonly NamedKey[], table: string, action: string): readonly NamedKey[] {
  if (action.startsWith('add ')) return [...keys, ...keyDefinedBy(table, action.replace(/^add (?:column )?/, ''))];
  const [verb, kind = '', name = '', , target = ''] = action.split(' ').map(schemaName);
  if (verb === 'rename' && kind === 'constraint') return renameKey(keys, name, target);
  return keys.flatMap((key) => {
    if (key.table !== table) return [key];
    if (verb === 'rename' && kind === 'to') return [{ ...key, table: name }];
    if (verb === 'rename' && kind === 'column') return [{ ...key, columns: key.columns.map((one) => (one === name ? target : one)) }];
    if (verb !== 'drop') return [key];
    const isDropped = kind === 'column' ? key.columns.includes(name) : key.names.includes(kind === 'primary' ? kind : name);
    return isDropped ? [] : [key];
  });
}

function renameKey(keys: readonly NamedKey[], from: string, to: string): readonly NamedKey[] {
  return keys.map((key) => (key.names.includes(from) ? { ...key, names: [schemaName(to)] } : key));
}

/** A table constraint, or a column that is declared unique. */
function keyDefinedBy(table: string, definition: string): readonly NamedKey[] {
  if (/\bexclude \(/.test(definition)) return [loosened(namedKey(table, '', /^constraint (\w+)/.exec(definition)?.[1]), definition)];
  const isPrimary = /\bprimary key\b/.test(definition);
  if (!isPrimary && !/\bunique\b/.test(definition)) return [];
  const constraint = /\bconstraint (\w+)/.exec(definition)?.[1];
  const [, index, columns] = /^(?:constraint \w+ )?(?:primary key|unique(?: key| index)?) (?:(\w+) )?\(([^()]*)\)/.exec(definition) ?? [];
  if (columns === undefined && /^(?:constraint|unique|primary) /.test(definition))
    return [loosened(namedKey(table, '', constraint), definition)];
  const key = namedKey(table, columns ?? definition.split(' ', 1).join(), constraint ?? index);
  return [isPrimary ? { ...key, isPrimary, names: [...key.names, 'primary', `${table}pkey`] } : key];
}

function loosened(key: NamedKey, definition: string): NamedKey {
  return { ...key, columns: (definition.split(' where ', 1)[0]?.match(/\w+/g) ?? []).map(schemaName), isLoose: true, isUncertain: true };
}

/** An unnamed key gets the default names of PostgreSQL and MySQL. */
function namedKey(table: string, list: string, name: string | undefined): NamedKey {
  const columns = namesIn(list);
  const stem = table + columns.join('');
  return { table, columns, names: name === undefined ? [`${stem}key`, `${stem}idx`, ...columns.slice(0, 1)] : [schemaName(name)] };
}

/** The first word of each item: `a desc, b`. */
function namesIn(list: string): readonly string[] {
  return list.split(',').map((item) => schemaName(item.trim().split(' ', 1).join()));
}
