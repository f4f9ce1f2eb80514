/** Queries for what belongs to one thing, and not for all that there is or that is due. */
import type { CallEvent, Value, ValueId } from '../../extract/file-facts.ts';
import { sqlText } from '../calls/effect.ts';
import { wordOf } from '../clocks/words.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { linksBefore } from './links.ts';

/** `find({ where: { invoiceId } })`, `.where('invoice', '=', id)`, `.eq('team_id', id)`, `WHERE invoice_id = $1`. */
export function isOfOneThing(program: Program, unit: FileUnit, call: CallEvent, given: readonly ValueId[]): boolean {
  if (given.some((id) => isFilter(unit, id) || inSql(program, unit, id))) return true;
  return [call, ...linksBefore(unit, call)].some((link) => filtering.test(wordOf(unit, link.callee) ?? '') && (comparesInPlace(unit, link) || link.arguments.some(({ value }) => isFilter(unit, value) || inSql(program, unit, value))));
}

const filtering = /^((and)?where|eq|match|equals|filter|find\w*|query)$/i;

/** What a query is told besides its filter. */
const telling = /^(select|include|attributes|relations|populate|order(By)?|sort|skip|offset|transaction|tx|trx|session|logger|signal|cursor|with|raw|lean)$/;

function isFilter(unit: FileUnit, id: ValueId): boolean {
  const options = unit.facts.values[id];
  if (options?.kind !== 'object') return isEqual(unit, id, 0);
  const where = options.members.find((member) => member.kind === 'property' && (member.key === 'where' || member.key === 'filter'));
  const filter = where?.kind === 'property' ? unit.facts.values[where.value] : options;
  if (filter?.kind !== 'object') return where?.kind === 'property' && isEqual(unit, where.value, 0);
  return filter.members.some((member) => member.kind === 'property' && !telling.test(member.key) && (isOne(plain(unit, member.value)) || isOneOfFew(unit, member.key, member.value)));
}

/** `{ teamId: [team.id, parent.id] }`: each is named in the code. */
function isOneOfFew(unit: FileUnit, key: string, id: ValueId): boolean {
  const list = unit.facts.values[id];
  return /(^id|Id|_id|ID)$/.test(key) && list?.kind === 'array' && list.elements.length > 0 && list.elements.every(({ value, spread }) => !spread && isOne(unit.facts.values[value]));
}

/** `eq(notes.invoice, id)`, alone or among the conditions of `and(…)`; those that are spread into it may hold one. */
function isEqual(unit: FileUnit, id: ValueId, depth: number): boolean {
  const value = unit.facts.values[id];
  const made = value?.kind === 'result' ? unit.facts.calls[value.call] : undefined;
  const name = made === undefined ? undefined : wordOf(unit, made.callee);
  if (name === 'and' && depth < 3) return made?.arguments.some((one) => one.spread || isEqual(unit, one.value, depth + 1)) === true;
  return name === 'eq' && isOne(unit.facts.values[made?.arguments[1]?.value ?? -1]);
}

/** `.where('invoice', id)`, `.where('invoice', '=', id)`. */
function comparesInPlace(unit: FileUnit, { callee, arguments: given }: CallEvent): boolean {
  if (given.length < 2 || /^(find|query)/.test(wordOf(unit, callee) ?? '')) return false;
  const [, second, third] = given.map(({ value }) => unit.facts.values[value]);
  return third === undefined ? isOne(second) : second?.kind === 'constant' && second.value === '=' && isOne(third);
}

function inSql(program: Program, unit: FileUnit, id: ValueId): boolean {
  const { kind } = unit.facts.values[id] ?? {};
  const text = kind === 'constant' || kind === 'template' ? sqlText(program.evaluate({ unit, id })) : undefined;
  return text !== undefined && /\bwhere\b/i.test(text) && /[\w"`]\s*=\s*(?:\$\d|[?:@])/.test(text);
}

/** A value that is handed in: no literal, such as a status, no condition, and no list of them. */
function isOne(value: Value | undefined): boolean {
  return value !== undefined && value.kind !== 'constant' && value.kind !== 'object' && value.kind !== 'array' && value.kind !== 'result' && value.kind !== 'undefined';
}

/** `owner.toLowerCase()` is the same owner. */
function plain(unit: FileUnit, id: ValueId): Value | undefined {
  const value = unit.facts.values[id];
  const call = value?.kind === 'result' ? unit.facts.calls[value.call] : undefined;
  const callee = call && unit.facts.values[call.callee];
  const isSpelt = callee?.kind === 'member' && typeof callee.property === 'string' && /^(to(Lower|Upper)Case|trim|toString)$/.test(callee.property);
  return isSpelt ? unit.facts.values[callee.object] : value;
}
