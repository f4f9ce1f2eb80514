/** `where('lease_expires_at', '<', new Date())`: the end of a lease in the condition of a query that is built link by link. */
import type { CallEvent, FunctionId, Span, ValueId } from '../../extract/file-facts.ts';
import { callsNamed } from '../calls/search.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { ClockDecision } from '../program-facts.ts';
import { decision } from './decision.ts';
import { readingAt, wordsWithin } from './leases.ts';
import { isManaged, isUnderWay, speaksOfClaims, speaksOfDeath, speaksOfLocks } from './names.ts';
import { membersAt, stateOf } from './states.ts';
import { calledName } from './words.ts';

/** What takes the lease over writes its end anew, in the function around the condition and its callbacks. */
export function chainedLeasesIn(program: Program, unit: FileUnit): readonly ClockDecision[] {
  return callsNamed(unit, ['where', 'andWhere', 'orWhere']).flatMap((call) => {
    const { column, limit } = olderThan(unit, call) ?? {};
    if (column === undefined || limit === undefined || !isHeld(unit, column, limit)) return [];
    const reading = readingAt(program, unit, limit);
    if (reading === undefined || !takesOver(program, unit, column, outermost(unit, call.function))) return [];
    const condition = unit.facts.values[call.arguments[0]?.value ?? -1];
    return [decision(unit, condition === undefined ? call.span : [condition.span[0], call.span[1]], { decides: 'lease', subject: column }, [reading.origin])];
  });
}

/** It is called after a lock; or what is older than the limit counts as stuck. */
function isHeld(unit: FileUnit, column: string, limit: ValueId): boolean {
  return speaksOfLocks(column) || ((speaksOfClaims(column) || isManaged(column)) && wordsWithin(unit, limit, 0).some(speaksOfDeath));
}

interface Older {
  readonly column: string;
  readonly limit: ValueId;
}

/** `where(column, '<', limit)`, `where('column < :limit', { limit })`. */
function olderThan(unit: FileUnit, call: CallEvent): Older | undefined {
  const [first, relation] = call.arguments.map(({ value }) => unit.facts.values[value]);
  if (first?.kind !== 'constant' || typeof first.value !== 'string') return undefined;
  const limit = call.arguments[2]?.value;
  if (limit !== undefined) return relation?.kind === 'constant' && (relation.value === '<' || relation.value === '<=') ? { column: first.value.split('.').at(-1) ?? '', limit } : undefined;
  const [, column, name] = /^(?:\w+\.)?"?(\w+)"? ?<=? ?:(\w+)$/.exec(first.value) ?? [];
  const given = relation?.kind === 'object' ? relation.members.find((member) => member.kind === 'property' && member.key === name) : undefined;
  return column === undefined || given?.kind !== 'property' ? undefined : { column, limit: given.value };
}

/** `update({ lease_expires_at: … })` in the same function, on whatever builder it is called; where the mapper writes the time, somebody must work on the row from now on. */
function takesOver(program: Program, unit: FileUnit, column: string, [from, to]: Span): boolean {
  return unit.facts.calls.some((call) => call.span[0] >= from && call.span[1] <= to && /^(update|set|patch)/.test(calledName(unit, call) ?? '') && call.arguments.some(({ value }) => membersAt(unit, value).some((member) => (isManaged(column) ? member.key === 'status' && isUnderWay(stateOf(program, unit, member.value)) : member.key === column))));
}

function outermost(unit: FileUnit, id: FunctionId): Span {
  let fn = unit.facts.functions[id];
  while (fn?.parent !== undefined && unit.facts.functions[fn.parent]?.kind !== 'module') fn = unit.facts.functions[fn.parent];
  return fn?.span ?? [0, 0];
}
