/** What calls are told: all the values that their arguments are made of, and the words among them. */
import type { CallEvent, Value, ValueId } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import { boundTo, callOf, textOf, wordOf } from '../calls/words.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { partsOf } from '../values/heights.ts';
import { chainOf } from './section/chain.ts';

/** More than any statement of a lock has. */
const most = 300;

export function madeOf({ facts: { values, calls, functions } }: FileUnit, roots: readonly ValueId[]): readonly ValueId[] {
  const found = new Set(roots);
  for (const id of found) {
    const value = values[id];
    if (value === undefined || found.size > most) continue;
    const run = value.kind === 'function' && functions[value.function]?.name === undefined ? calls.filter((call) => call.function === value.function).map(({ result }) => result) : [];
    for (const part of [...heldIn(value), ...partsOf(value, calls), ...run]) found.add(part);
  }
  return [...found];
}

function heldIn(value: Value): readonly ValueId[] {
  if (value.kind === 'object') return value.members.flatMap((member) => ('value' in member ? [member.value] : []));
  return value.kind === 'array' ? value.elements.map((element) => element.value) : value.kind === 'element' ? [value.of] : [];
}

/** Of the whole statement: `db('locks').where({ name }).delete()`. */
export function toldTo(program: Program, unit: FileUnit, call: CallEvent): readonly ValueId[] {
  const chain = chainOf(program, unit, call).filter((one) => one === call || !makesClient(program, unit, one));
  const given = chain.flatMap((one) => one.arguments.map(({ value }) => value));
  const made = unit.facts.values[call.callee];
  const told = madeOf(unit, given.length === 0 && made?.kind === 'member' ? [made.object] : given);
  const settings = new Set(told.flatMap((id) => {
    const one = callOf(unit, id);
    return one !== undefined && makesClient(program, unit, one) ? madeOf(unit, one.arguments.map(({ value }) => value)) : [];
  }));
  return told.filter((id) => !settings.has(id));
}

/** `new Redis({ commandTimeout })`: what a client is made with is about its connection, and no part of a statement. */
function makesClient(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return callees(program, { unit, call }).some((callee) => callee.is === 'operation' && callee.operation.is === 'client');
}

/** What it is called, what it says, and the keys of an object. */
export function wordsAt(unit: FileUnit, id: ValueId): readonly string[] {
  const value = unit.facts.values[id];
  const keys = value?.kind === 'object' ? value.members.flatMap((member) => (member.kind === 'property' ? [member.key] : [])) : [];
  return [wordOf(unit, id) ?? '', textOf(value) ?? '', ...boundTo(unit, id), ...keys];
}
