/** Distinguishes functions and methods of the same name by resolving their call sites. */
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';
import type { FunctionValue } from './abstract.ts';
import { callees, type Callee } from './callee.ts';
import { instanceOf } from './instances.ts';
import { lineage } from './inheritance.ts';
import type { Program } from './program.ts';

/** The first call whose callee ends at each offset. */
const callsByCalleeEnd = defineLocalQuery(
  ({ facts }: FileUnit) =>
    new Map(
      facts.calls
        .filter(({ construct }) => !construct)
        .reverse()
        .map((call) => [call.calleeSpan[1], call]),
    ),
);

/** Whether the call whose callee ends at offset `end` certainly invokes something other than `target`. */
export function callsAnother(program: Program, unit: FileUnit, end: number, target: FunctionValue): boolean {
  const call = callsByCalleeEnd(unit).get(end);
  return call !== undefined && callees(program, { unit, call }).every((callee) => isDifferentCallee(program, callee, target));
}

/** The files of the project functions that the call whose callee ends at offset `end` may invoke. Undefined if it is unresolved. */
export function calledFiles(program: Program, unit: FileUnit, end: number): readonly string[] | undefined {
  const call = callsByCalleeEnd(unit).get(end);
  if (call === undefined) return undefined;
  const all = callees(program, { unit, call });
  if (all.some(({ is }) => is !== 'function' && is !== 'operation')) return undefined;
  return [...new Set(all.flatMap((callee) => (callee.is === 'function' ? [callee.fn.unit.path] : [])))];
}

function isDifferentCallee(program: Program, callee: Callee, target: FunctionValue): boolean {
  if (callee.is !== 'function') return callee.is === 'operation';
  const { unit, function: id } = callee.fn;
  if (unit === target.unit && id === target.function) return false;
  const owner = declaringClassOf(callee.fn);
  const targetClass = declaringClassOf(target);
  // A call that resolves to a superclass's method may dispatch to the subclass's override.
  return targetClass === undefined || (owner !== undefined && !isSubtypeOf(program, target.unit, targetClass, unit, owner));
}

function declaringClassOf({ unit, function: id }: FunctionValue): number | undefined {
  const fn = unit.function(id);
  return fn?.kind === 'method' ? fn.class : undefined;
}

/** Whether the class is, extends or implements `parent`, and so may be injected in its place. `implements` is matched by name. */
function isSubtypeOf(program: Program, unit: FileUnit, subclass: number, parentUnit: FileUnit, parent: number): boolean {
  const name = parentUnit.class(parent)?.name;
  for (const [at, { implements: contracts }] of lineage(program, instanceOf(program, unit, subclass))) {
    if ((at.unit === parentUnit && at.class === parent) || contracts.some(({ text }) => text.replace(/<.*/s, '') === name)) return true;
  }
  return false;
}
