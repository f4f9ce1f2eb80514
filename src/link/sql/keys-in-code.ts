/** The tables and unique keys of entities, models and migrations in code. It reads their text, since each library has its own syntax. */
import { tokenise } from '../heuristics/tokenise.ts';
import { schemaName, type UniqueKey } from './migrations.ts';

const KEYWORD = /(?<!find)unique|primary|@OneToOne/i;
/** Away from a table's definition, the word alone is usually part of a name or message. */
const DECLARES_KEY = /(?:unique|primary\w*)['"]?:|(?:[.@]|table)(?:unique|primary)|\bunique ?(?:index|key|[(,;'"`]|$)|primary key/i;
const STARTS_TABLE = /\b(?:create|alter) (?:table|unique)\b|^@(?:Entity|Table)\b|[tT]able\(|\b(?:add|create)(?:Index|Constraint)\(/i;
/** Captures the name of a table or model where all its columns are listed. */
const DEFINES_TABLE =
  /(?:\bcreate table (?:if not exists )?[\\"`]*|(?:\bmodel(?:<[\w, ]+>)?|\.define|(?:create|pg|mysql|sqlite)Table|@Entity)\(\s*['"]|\b(?:table|model)Name: ['"])([\w.]+)/gi;
const DEFINES_CLASS = /@(?:Entity|Table|Schema)\b/;
/** A line that belongs to a less indented one above it. */
const CONTINUES = /^\s*(?:[.{]|['"]?(?:unique|type|index|is\w+|primary\w*)['"]?:)/i;

export const MENTIONS_TABLE = new RegExp([KEYWORD, DEFINES_TABLE, DEFINES_CLASS].map(({ source }) => source).join('|'), 'i');

/** `UNIQUE (a, b)` and `unique(['a', 'b'])`; `@Index(['a', 'b'], { unique: true })`. */
const COLUMNS_AFTER = /^[^,()]*\(\[?([\w\s,'"`\\]+)[)\]]/;
const COLUMNS_BEFORE = /\[([\w\s,'"]+)\], \{ ?$/;

/** `{ owner: String, reference: { type: String, ` before the keyword. */
const FIELD_BEFORE = /\b(?!index)(\w+)['"]?: ?\{[^{}]*$/;

/** `{ owner: text(), reference: text('ref').` before the keyword. It captures both names. */
const COLUMN_BEFORE = /\b(\w+: \w+\([^()]*\))(?:\.\w+\(\))*\.$/;

export interface TablesInCode {
  readonly defined: readonly string[];
  readonly keys: readonly UniqueKey[];
}

/** A key belongs to the tables that its part of the file defines, or else to any that it names, and to the one that the file is named for. */
export function tablesInCode(file: string, text: string): TablesInCode {
  const stem = file.split('/').at(-1)?.split('.')[0]?.replaceAll('-', '_') ?? '';
  const parts = (MENTIONS_TABLE.test(text) ? partsOf(text) : []).map((lines) => {
    const defined = definedIn(lines.join('\n'));
    const keys = lines.flatMap((line, index) => ((defined.length > 0 ? KEYWORD : DECLARES_KEY).test(line) ? keysAt(lines, index) : []));
    const names = keys.length === 0 ? [] : [stem, ...(defined.length > 0 ? defined : new Set(wordsIn(lines)))];
    const tables = new Set(names.flatMap((name) => [name, tokenise(name).slice(0, -1).join('')]));
    return { defined, keys: [...tables].flatMap((table) => keys.map((key) => ({ ...key, table }))) };
  });
  return { defined: parts.flatMap(({ defined }) => defined), keys: parts.flatMap(({ keys }) => keys) };
}

function definedIn(part: string): readonly string[] {
  const names = [...part.matchAll(DEFINES_TABLE)];
  const aliases =
    names.length > 0 || DEFINES_CLASS.test(part) ? part.matchAll(/\bclass (\w+)|\b(\w+) = [\w.]*(?:Table|model|define)\b/g) : [];
  return [...names, ...aliases].flatMap(([, name, variable]) => name ?? variable ?? []);
}

function keysAt(lines: readonly string[], index: number): readonly Omit<UniqueKey, 'table'>[] {
  const line = lines[index] ?? '';
  const isPrimary = !/unique|OneToOne/i.test(line);
  // A generated id is the primary key of nearly every table, and says nothing about the columns beside it.
  if ((isPrimary && /generated/i.test(line)) || /^\s*(?:\/[/*]|\*|import )/.test(line)) return [];
  const pieces = line.split(KEYWORD);
  return pieces.slice(1).flatMap((after, at) => {
    if (/^\w*['"]?: ?false/.test(after)) return [];
    const before = pieces[at]?.slice(-200) ?? '';
    const listed = wordsIn([(COLUMNS_AFTER.exec(after) ?? COLUMNS_BEFORE.exec(before))?.[1] ?? '']);
    if (listed.length > 1) return { columns: listed.map(schemaName), isPrimary };
    const field = (FIELD_BEFORE.exec(before) ?? COLUMN_BEFORE.exec(before))?.[1];
    return { columns: wordsIn(field === undefined ? declarationAt(lines, index) : [field]).map(schemaName), isPrimary, isLoose: true };
  });
}

/** The lines of the column, index or constraint around a line, by their indentation. A decorator extends to its field. */
function declarationAt(lines: readonly string[], index: number): readonly string[] {
  const indentAt = (at: number): number => lines[at]?.search(/\S/) ?? -1;
  let start = index;
  for (let at = index - 1; at >= 0 && CONTINUES.test(lines[start] ?? ''); at -= 1) {
    if (indentAt(at) >= 0 && indentAt(at) < indentAt(start)) start = at;
  }
  const isDecorator = indentAt(start) > 0 && /^\s*@(?!.*\) \w+[!?]?:)/.test(lines[start] ?? '');
  const goesOn = isDecorator ? /^\s*[@)}\]]/ : /^\s*(?:[)}\](]|on )/i;
  let end = index + 1;
  while (indentAt(end) > indentAt(start) || (indentAt(end) === indentAt(start) && goesOn.test(lines[end] ?? ''))) end += 1;
  return lines.slice(start, isDecorator ? end + 1 : end);
}

/** The lines of each definition or change of a table. */
function partsOf(text: string): readonly (readonly string[])[] {
  const parts: string[][] = [[]];
  for (const line of text.split('\n')) {
    if (STARTS_TABLE.test(line)) parts.push([]);
    // A generated migration has a whole table on one line.
    parts.at(-1)?.push(...(/create table/i.test(line) && line.includes(',') ? columnLines(line) : [line]));
  }
  return parts;
}

/** Splits at the commas within the outermost list. */
function columnLines(line: string): readonly string[] {
  const lines: string[] = [];
  let depth = 0;
  for (const piece of line.split(',')) {
    lines.push(depth > 0 ? `${lines.pop() ?? ''},${piece}` : piece);
    if (lines.length > 1) depth += piece.split('(').length - piece.split(')').length;
  }
  return lines;
}

const wordsIn = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => line.replace(/(?:primary|unique) key/i, '').match(/\w+/g) ?? []);
