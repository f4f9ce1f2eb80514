/** How far a synchronisation has come, kept as a time of the local clock. */
import type { FunctionId, Value, ValueId } from '../../extract/file-facts.ts';
import { rootOf } from '../locks/rows.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { ClockDecision } from '../program-facts.ts';
import { callersOf } from './callers.ts';
import type { QueryComparison } from './comparisons.ts';
import { asksForLater } from './asked-later.ts';
import { columnsWritten } from './columns.ts';
import { decision } from './decision.ts';
import { holdingOf } from './holding.ts';
import { latestReading } from './latest.ts';
import { isStamp, isWatermark, speaksOfProgress } from './names.ts';
import { originOf } from './origin.ts';
import { isRemote, sinksOf } from './sinks.ts';
import { calledName } from './words.ts';
import { membersWritten } from './writes.ts';

/** `{ since: new Date() }` is stored, and `state.since` is what the rows of another are asked for by. */
export function watermarksIn(program: Program, unit: FileUnit): readonly ClockDecision[] {
  return [...inObjects(program, unit), ...inStatements(program, unit), ...inMembers(program, unit)].flatMap(({ name, value }) => {
    const reading = latestReading(program, unit, value);
    return reading !== undefined && asksBy(program, unit, name, reading.call.function) ? [decision(unit, reading.call.span, { decides: 'watermark', subject: name }, [reading])] : [];
  });
}

interface Kept {
  readonly name: string;
  readonly value: ValueId;
}

const keeps = (name: string): boolean => isWatermark(name) || speaksOfProgress(name);

/** `UPDATE sync_state SET since = $1`. */
function inStatements(program: Program, unit: FileUnit): readonly Kept[] {
  return columnsWritten(program, unit).flatMap(({ column, value }) => (keeps(column) ? [{ name: column, value }] : []));
}

function inObjects(program: Program, unit: FileUnit): readonly Kept[] {
  return unit.index.objects.flatMap(({ id, members }) =>
    members.flatMap((member) => (member.kind === 'property' && keeps(member.key) && isStored(program, unit, id) ? [{ name: member.key, value: member.value }] : [])),
  );
}

/** By a call of another process, or by one that says that it stores, on whatever it is called. */
function isStored(program: Program, unit: FileUnit, id: ValueId): boolean {
  const call = holdingOf(program, unit, id)?.call;
  return (call !== undefined && storing.test(calledName(unit, call) ?? '')) || sinksOf(program, unit, id).length > 0;
}

const storing = /^(update|save|upsert|create|insert|patch|set|put|store|persist|write|remember)([A-Z]\w*)?$/;

/** `state.since = new Date(); await state.save()`. */
function inMembers(program: Program, unit: FileUnit): readonly Kept[] {
  return membersWritten(program, unit).flatMap(({ property, value }) => (value !== undefined && keeps(property) ? [{ name: property, value }] : []));
}

/** A member of that name is a parameter of a remote call: `{ updatedSince: state.since }`, `{ updatedAt: { gt: state.since } }`, `?since=${state.since}`. */
function asksBy(program: Program, unit: FileUnit, name: string, id: FunctionId): boolean {
  if (isWatermark(name) && (asksInObject(program, unit, name) || asksInAddress(program, unit, name))) return true;
  const reads = readsOf(unit, name);
  // `markSynced(id)` of a repository: whoever calls it has asked for the rows.
  if (reads.length === 0) return callersOf(program, unit, rootOf(unit, id)).some(({ unit: from }) => readsOf(from, name).some(([read]) => asksForLater(program, from, read)));
  // Another job of the file may keep its progress under the same name.
  const [from, to] = unit.facts.functions[rootOf(unit, id)]?.span ?? [0, 0];
  const own = reads.filter(([, { span }]) => span[0] >= from && span[1] <= to);
  return (own.length > 0 ? own : reads).some(([read]) => asksForLater(program, unit, read));
}

function readsOf(unit: FileUnit, name: string): readonly (readonly [ValueId, Value])[] {
  return unit.facts.values.flatMap((value, id) => (value.kind === 'member' && value.property === name ? [[id, value] as const] : []));
}

function asksInAddress(program: Program, unit: FileUnit, name: string): boolean {
  return unit.facts.values.some((value, id) => value.kind === 'template' && value.parts.some((part, index) => {
    if (!/[?&]\w*(since|after|from)=$/i.test(value.quasis[index] ?? '')) return false;
    const origin = originOf(program, unit, part);
    return origin?.is === 'stamp' && origin.name === name && sinksOf(program, unit, id).length > 0;
  }));
}

function asksInObject(program: Program, unit: FileUnit, name: string): boolean {
  return unit.index.objects.some(({ id, members }) =>
    members.some((member) => {
      if (member.kind === 'accessor' || member.kind === 'spread') return false;
      const origin = originOf(program, unit, member.value);
      if (origin?.is !== 'stamp' || origin.name !== name) return false;
      if (member.kind === 'computed' || /^\$?gte?$/.test(member.key) || /since|after|from/i.test(member.key)) return true;
      // Under its own name it may be there to be shown: `return { lastSyncAt: connection.lastSyncAt }`.
      return isWatermark(member.key) && (member.key !== name || holdingOf(program, unit, id) !== undefined);
    }),
  );
}

/** `{ updatedAt: { gt: lastSync } }`, where `lastSync` is kept in this process and set from its clock. */
export function watermarkQueried(program: Program, unit: FileUnit, query: QueryComparison): readonly ClockDecision[] {
  if (!query.later || !isStamp(query.key)) return [];
  const origin = originOf(program, unit, query.value);
  if (origin?.is !== 'clock' || origin.shifted || !(origin.kept || isCarriedRound(program, unit, query.value))) return [];
  return isAsked(program, unit, query.within) ? [decision(unit, query.span, { decides: 'watermark', subject: query.key }, [origin])] : [];
}

/** `while (true) { await rowsAfter(since); since = new Date(); }`. */
function isCarriedRound(program: Program, unit: FileUnit, id: ValueId): boolean {
  const value = unit.facts.values[id];
  return value?.kind === 'merge' && value.values.some((one) => one > id && unit.facts.values[one]?.kind === 'result' && latestReading(program, unit, one) !== undefined);
}

function isAsked(program: Program, unit: FileUnit, within: ValueId): boolean {
  const holding = holdingOf(program, unit, within);
  return holding !== undefined && isRemote(program, unit, holding.call);
}
