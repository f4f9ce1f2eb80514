/** Whether a time is what rows are asked for that were stamped later. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import { effectOf } from '../calls/effect.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { CallRef } from '../values/abstract.ts';
import { callersOf } from './callers.ts';
import { isInSeconds } from './ids.ts';
import { isOfEvent } from './names.ts';
import { sinksOf } from './sinks.ts';
import { askedByName, isFilledInLater, isPlacedLater } from './sql-later.ts';
import { stampAt } from './stamps.ts';
import { usesOf, type Use } from './uses.ts';
import { calledName, wordOf, wordsOf } from './words.ts';

const most = 200;
const later = /^\$?gte?$/;
/** `createdAt_gt`. */
const suffixed = /^(\w*[^\W_])_+gte?$/;
const passing = /^(toISOString|toDate|valueOf|getTime|toJSON|unix|utc|tz|parse|parseISO|parseInt|floor|encodeURIComponent|Number|String|Date|dayjs|moment|default|BigInt|format|formatISO|lightFormat|formatInTimeZone|toISODate|toSQL)$/;

interface Place {
  readonly unit: FileUnit;
  readonly id: ValueId;
  /** It stands under `gt`: the key around it says what is compared. */
  readonly compared: boolean;
  /** The value is an object that carries it under this key. */
  readonly under?: string;
}

/** `{ createdAt: { gt: value } }`, `{ createdAt_gt: value }`, `.where('created_at', '>', value)`, also in functions that it is handed to. */
export function asksForLater(program: Program, unit: FileUnit, from: ValueId): boolean {
  const open: Place[] = [{ unit, id: from, compared: false }];
  const seen = new Set<string>();
  for (const place of open) {
    const name = `${place.unit.path}:${String(place.id)}:${String(place.compared)}:${place.under ?? ''}`;
    if (seen.has(name) || seen.size > most) continue;
    seen.add(name);
    const uses = usesOf(program, place.unit).get(place.id) ?? [];
    if (place.under === undefined && (isWrittenUnder(place) || uses.some((use) => asks(program, place, use)))) return true;
    open.push(...uses.flatMap((use) => (place.under === undefined ? follow(program, place, use) : followCarried(program, place, use))));
  }
  return false;
}

function asks(program: Program, place: Place, use: Use): boolean {
  if (use.as === 'property' && saysLater(use.key, place.compared)) return true;
  if (use.as === 'argument' && isCompared(place.unit, use.call, use.index)) return true;
  return !place.compared && (isAskedInSql(program, place, use) || isAskedOfPeer(program, place, use) || picksLater(program, place, use));
}

const since = /^(since|(updated|modified|changed|created)_?(since|after|from|(at_?)?min)|(start|from)_?(date|time))$/i;

/** `{ params: { updated_since: value } }`, `?since=${value}`. */
function isAskedOfPeer(program: Program, { unit, id }: Place, use: Use): boolean {
  if (use.as === 'argument') return use.index === 1 && isSearchParameter(unit, use.call);
  if (use.as !== 'property' && use.as !== 'part') return false;
  const text = unit.facts.values[use.by];
  const key = use.as === 'property' ? use.key : text?.kind === 'template' ? /[?&](\w+)=$/.exec(text.quasis[text.parts.indexOf(id)] ?? '')?.[1] : undefined;
  return since.test(key ?? '') && sinksOf(program, unit, use.by).some((sink) => isRead(program, sink));
}

function isRead(program: Program, ref: CallRef): boolean {
  return callees(program, ref).some((callee) => callee.is === 'operation' && effectOf(program, ref, callee) === 'read');
}

/** `search.set('since', value)`. */
function isSearchParameter(unit: FileUnit, call: CallEvent): boolean {
  const name = unit.facts.values[call.arguments[0]?.value ?? -1];
  return wordsOf(unit, call.callee).some((word) => /searchParams$/i.test(word)) && /^(set|append)$/.test(calledName(unit, call) ?? '') && name?.kind === 'constant' && since.test(String(name.value));
}

/** `items.filter((item) => item.publishedAt > value)`. */
function picksLater(program: Program, { unit, id }: Place, use: Use): boolean {
  const found = use.as === 'operand' ? unit.index.comparisons.find(({ event }) => event.value === use.by && event.right === id && event.operator.startsWith('>')) : undefined;
  const passed = found && unit.index.passedTo.get(found.function);
  return found !== undefined && passed !== undefined && calledName(unit, passed.call) === 'filter' && stampAt(program, unit, found.event.left) !== undefined;
}

/** `{ [Op.gt]: value }`. */
function isUnderOperator({ unit, id }: Place, by: ValueId): boolean {
  const object = unit.facts.values[by];
  return object?.kind === 'object' && object.members.some((member) => member.kind === 'computed' && member.value === id && later.test(wordOf(unit, member.key) ?? ''));
}

/** `exportRows({ from: last })`, until somebody takes it out again. */
function followCarried(program: Program, place: Place, use: Use): readonly Place[] {
  if (use.as === 'object') return use.property === place.under ? [{ unit: place.unit, id: use.by, compared: false }] : [];
  if (use.as === 'same' || use.as === 'spread') return [{ ...place, id: use.by }];
  if (use.as === 'argument') return handedTo(program, place.unit, use.call, use.index).map(({ unit, id }) => ({ ...place, unit, id }));
  return returned(program, place, use);
}

function returned(program: Program, place: Place, use: Use): readonly Place[] {
  return use.as === 'return' ? callersOf(program, place.unit, use.function).map(({ unit, call }) => ({ ...place, unit, id: call.result })) : [];
}

/** In the text of a statement, by whatever way it is filled in. */
function isAskedInSql(program: Program, { unit, id }: Place, use: Use): boolean {
  switch (use.as) {
    case 'property':
      return askedByName(program, unit).has(use.key);
    case 'part':
      return isFilledInLater(unit, id, use.by);
    case 'element':
      return (usesOf(program, unit).get(use.by) ?? []).some((list) => list.as === 'argument' && isPlacedLater(unit, id, use.by, list.call));
    default:
      return false;
  }
}

function saysLater(key: string, compared: boolean): boolean {
  const column = compared ? key : suffixed.exec(key)?.[1];
  return column !== undefined && isOfEvent(column);
}

/** `where.createdAt_gt = last`. */
function isWrittenUnder({ unit, id, compared }: Place): boolean {
  for (const writes of unit.index.memberWrites.values()) {
    if (writes.some(({ property, event }) => event.value === id && typeof property === 'string' && saysLater(property, compared))) return true;
  }
  return false;
}

/** `where('created_at', '>', value)`, `gt(orders.createdAt, value)`. */
function isCompared(unit: FileUnit, call: CallEvent, index: number): boolean {
  const [column, relation] = call.arguments.map(({ value }) => value);
  if (column === undefined || index === 0) return false;
  const name = calledName(unit, call) ?? '';
  if (index === 1) return later.test(name) && isOfEvent(wordOf(unit, column) ?? '');
  const [named, by] = [unit.facts.values[column], unit.facts.values[relation ?? -1]];
  return /^(and|or)?where$/i.test(name) && named?.kind === 'constant' && by?.kind === 'constant' && /^>=?$/.test(String(by.value)) && isOfEvent(String(named.value).split('.').at(-1) ?? '');
}

function follow(program: Program, place: Place, use: Use): readonly Place[] {
  const { unit, compared } = place;
  switch (use.as) {
    case 'same':
      return [{ ...place, id: use.by }];
    case 'property':
      return later.test(use.key) ? [{ unit, id: use.by, compared: true }] : [{ unit, id: use.by, compared: false, under: use.key }];
    case 'object':
      return !compared && typeof use.property === 'string' && passing.test(use.property) ? [{ ...place, id: use.by }] : [];
    case 'element':
      return isUnderOperator(place, use.by) ? [{ unit, id: use.by, compared: true }] : [];
    case 'operand':
      return isInSeconds(unit, use.by) ? [{ ...place, id: use.by }] : [];
    case 'callee':
      return compared ? [] : [{ ...place, id: use.call.result }];
    case 'argument':
      return compared ? [] : handedTo(program, unit, use.call, use.index);
    default:
      return returned(program, place, use);
  }
}

function handedTo(program: Program, unit: FileUnit, call: CallEvent, index: number): readonly Place[] {
  if (/^morethan(orequal)?$/i.test(calledName(unit, call) ?? '')) return [{ unit, id: call.result, compared: true }];
  const found = callees(program, { unit, call });
  const own = found.flatMap((callee): readonly Place[] => {
    const parameter = callee.is === 'function' ? callee.fn.unit.facts.functions[callee.fn.function]?.parameters[index] : undefined;
    return callee.is !== 'function' || parameter === undefined ? [] : [{ unit: callee.fn.unit, id: parameter.value, compared: false }];
  });
  const isConversion = passing.test(calledName(unit, call) ?? '') || found.some((callee) => callee.is === 'operation' && callee.operation.is === 'clock');
  return isConversion ? [...own, { unit, id: call.result, compared: false }] : own;
}
