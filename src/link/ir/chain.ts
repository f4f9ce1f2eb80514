/** The calls of one fluent statement: `db('jobs').where({ id }).update({ state })`. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { defineQuery } from '../query/query.ts';
import type { Program } from '../values/program.ts';
import type { FileUnit } from './unit.ts';

const longest = 30;

/** All calls of the method chain that contains this call, in source order. */
export function chainOf(program: Program, unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  return [...before(unit, call), call, ...after(methodsOn(program, unit), call)];
}

function before(unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  const found: CallEvent[] = [];
  for (let id: ValueId | undefined = call.callee; id !== undefined && found.length < longest;) {
    const value: FileUnit['facts']['values'][number] | undefined = unit.value(id);
    if (value?.kind === 'result') {
      const made: CallEvent | undefined = unit.call(value.call);
      if (made !== undefined) found.unshift(made);
      id = made?.callee;
    } else id = value?.kind === 'member' ? value.object : undefined;
  }
  return found;
}

function after(methods: ReadonlyMap<ValueId, CallEvent>, call: CallEvent): readonly CallEvent[] {
  const found: CallEvent[] = [];
  for (let at = methods.get(call.result); at !== undefined && found.length < longest; at = methods.get(at.result)) found.push(at);
  return found;
}

/** The call of a method on each value that has one. */
const methodsOn = defineQuery((_program: Program, unit: FileUnit): ReadonlyMap<ValueId, CallEvent> => {
  const found = new Map<ValueId, CallEvent>();
  for (const call of unit.facts.calls) {
    const callee = unit.callee(call);
    if (callee?.kind === 'member') found.set(callee.object, call);
  }
  return found;
});
