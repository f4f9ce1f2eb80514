/** Statements that ask for rows which were stamped later than something that is filled in. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { once, type Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { positionOf } from './columns.ts';
import { isOfEvent } from './names.ts';

/** A column is asked for from its first character on, so that a long word is looked at once. */
const named = /\b(\w{1,64})["`]?\s*>=?\s*[:@{](\w+)/g;
const placed = /\b(\w{1,64})["`]?\s*>=?\s*(?=\$\d|\?)/g;
const open = /\b(\w{1,64})["`]?\s*>=?\s*'?$/;
/** Characters; longer than any statement that somebody wrote. */
const longest = 20_000;

/** `created_at > :last`, `created_at > {last: DateTime}`, `created_at > @last`: the names of what is filled in. */
export function askedByName(program: Program, unit: FileUnit): ReadonlySet<string> {
  return once<ReadonlySet<string>>(program, 'clocks: names asked for later', unit, new Set(), () => {
    const found = new Set<string>();
    for (const value of unit.facts.values) {
      const text = value.kind === 'constant' && typeof value.value === 'string' ? value.value : value.kind === 'template' ? value.quasis.join('?') : '';
      if (!text.includes('>') || text.length > longest) continue;
      for (const [, column = '', name = ''] of text.matchAll(named)) if (isOfEvent(column)) found.add(name);
    }
    return found;
  });
}

/** `` sql`… updated_at > ${last}` ``. */
export function isFilledInLater(unit: FileUnit, id: ValueId, by: ValueId): boolean {
  const text = unit.facts.values[by];
  if (text?.kind !== 'template') return false;
  return text.parts.some((part, index) => part === id && isOfEvent(open.exec((text.quasis[index] ?? '').slice(-200))?.[1] ?? ''));
}

/** `query('… updated_at > $1', [last])`. */
export function isPlacedLater(unit: FileUnit, id: ValueId, list: ValueId, { arguments: given }: CallEvent): boolean {
  const [text] = given.map(({ value }) => unit.facts.values[value]);
  const elements = unit.facts.values[list];
  if (text?.kind !== 'constant' || typeof text.value !== 'string' || text.value.length > longest || elements?.kind !== 'array') return false;
  const statement = text.value;
  return [...statement.matchAll(placed)].some(({ 0: match, 1: column = '', index }) => isOfEvent(column) && elements.elements[positionOf(statement, index + match.length)]?.value === id);
}
