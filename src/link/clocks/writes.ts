/** Columns that a file writes by calls of other processes. */
import type { Block, CallEvent, Span, ValueId } from '../../extract/file-facts.ts';
import { argumentsFrom } from '../calls/arguments.ts';
import { sqlText } from '../calls/effect.ts';
import { once, type Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { walk } from '../tree/walk.ts';
import { holdingOf } from './holding.ts';
import { isRemote, sinksOf } from './sinks.ts';
import { usesOf } from './uses.ts';
import { calledName, callOf, receiverOf } from './words.ts';

const everywhere: Span = [0, Number.POSITIVE_INFINITY];

/** A call that writes the column: in an object of values, or in the text of a statement. */
export function writesColumn(program: Program, unit: FileUnit, column: string, [from, to]: Span = everywhere): boolean {
  return unit.facts.values.some((value, id) => value.kind === 'object' && value.span[0] >= from && value.span[1] <= to && value.members.some((member) => member.kind === 'property' && lastOf(member.key) === column && !isRelation(unit, member.value)) && (isSetOn(program, unit, id) || sinksOf(program, unit, id).some(({ keys }) => !keys.includes('where') && !keys.includes('select'))))
    || unit.facts.calls.some((call) => call.span[0] >= from && call.span[1] <= to && setsInStatement(program, unit, call, column))
    || membersWritten(program, unit).some(({ property, span }) => property === column && span[0] >= from && span[1] <= to);
}

/** `db.update(jobs).set({ … })`, `updateMany({ where, data: { … } })`: what is written says so itself, whatever `db` is. */
function isSetOn(program: Program, unit: FileUnit, id: ValueId): boolean {
  return (usesOf(program, unit).get(id) ?? []).some((use) => {
    if (use.as === 'property') return /^(data|\$set)$/.test(use.key) && /^(update|upsert|findOneAndUpdate)/.test(nameOfHolder(program, unit, use.by));
    return use.as === 'argument' && use.index === 0 && calledName(unit, use.call) === 'set' && use.call.arguments.length === 1 && isChained(unit, use.call);
  });
}

function nameOfHolder(program: Program, unit: FileUnit, id: ValueId): string {
  const call = holdingOf(program, unit, id)?.call;
  return (call && calledName(unit, call)) ?? '';
}

/** `update(…).set(…)`. */
function isChained(unit: FileUnit, call: CallEvent): boolean {
  const before = callOf(unit, receiverOf(unit, call) ?? -1);
  return before !== undefined && (calledName(unit, before) ?? '').startsWith('update');
}

export interface MemberWritten {
  readonly property: string;
  readonly span: Span;
  readonly value: ValueId | undefined;
}

/** `task.lockedUntil = until; await task.save()`. */
export function membersWritten(program: Program, unit: FileUnit): readonly MemberWritten[] {
  if (unit.index.memberWrites.size === 0) return [];
  return once<readonly MemberWritten[]>(program, 'members written', unit, [], () => {
    const saved = new Set(unit.facts.calls.flatMap((call) => (/^(save|persist|flush|store)/i.test(calledName(unit, call) ?? '') ? [call.function] : [])));
    return unit.facts.functions.flatMap((fn) => (saved.has(fn.id) ? writesIn(fn.body) : []));
  });
}

function writesIn(body: Block): readonly MemberWritten[] {
  const found: MemberWritten[] = [];
  walk(body, (node) => {
    if (node.kind === 'write' && node.target.kind === 'member' && typeof node.target.property === 'string') found.push({ property: node.target.property, span: node.span, value: node.value });
  });
  return found;
}

/** `status.lockedAt` of a document. */
function lastOf(key: string): string {
  return key.slice(key.lastIndexOf('.') + 1);
}

function isRelation(unit: FileUnit, id: number): boolean {
  const value = unit.facts.values[id];
  if (value?.kind === 'constant' && typeof value.value === 'boolean') return true;
  return value?.kind === 'object' && value.members.some((member) => member.kind === 'computed' || (member.kind === 'property' && /^\$?([gl]te?|eq|ne|not|in)$/.test(member.key)));
}

function setsInStatement(program: Program, unit: FileUnit, call: CallEvent, column: string): boolean {
  if (!isRemote(program, unit, call)) return false;
  return argumentsFrom(program, { unit, call }, 0).some((value) => {
    const text = sqlText(value);
    return text !== undefined && /^\s*(update|insert)\b/i.test(text) && text.includes(column);
  });
}
