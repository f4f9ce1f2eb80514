/** Versions, terms and sequences that are taken from the clock. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import { isOwnCommand } from '../locks/script.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { ClockDecision } from '../program-facts.ts';
import { columnsWritten } from './columns.ts';
import { decision } from './decision.ts';
import { isOwnVersion, isVersion } from './names.ts';
import { originOf, type ClockOrigin } from './origin.ts';
import { sinksOf } from './sinks.ts';
import { boundTo, calledName, wordOf, wordsWithin } from './words.ts';
import { membersWritten } from './writes.ts';

export function versionsIn(program: Program, unit: FileUnit): readonly ClockDecision[] {
  const found = new Map<CallEvent, ClockDecision>();
  for (const { key, value, within } of [...membersOf(unit), ...columnsOf(program, unit)]) {
    if (!isVersion(key)) continue;
    const hybrid = hybridCall(program, unit, value);
    if (hybrid !== undefined) found.set(hybrid.call, decision(unit, hybrid.call.span, { decides: 'none', harmless: 'hybrid', subject: key }, [hybrid.origin]));
    const origin = originOf(program, unit, value);
    if (origin?.is !== 'clock' || origin.shifted || found.has(origin.call)) continue;
    if (sinksOf(program, unit, within).length === 0) continue;
    found.set(origin.call, decision(unit, origin.call.span, { decides: 'version', subject: key }, [origin]));
  }
  for (const { call, key, origin } of [...handedOver(program, unit), ...assigned(program, unit)]) if (!found.has(origin.call)) found.set(origin.call, decision(unit, call.span, { decides: 'version', subject: key }, [origin]));
  return [...found.values()];
}

interface Handed {
  readonly call: CallEvent;
  readonly key: string;
  readonly origin: ClockOrigin;
}

/** `const version = Date.now()`, `redis.hset(key, 'version', version)`: behind the key it is no part of it. */
function handedOver(program: Program, unit: FileUnit): readonly Handed[] {
  const named = new Set(unit.facts.bindings.filter(({ name }) => isVersion(name)).flatMap(({ writes }) => writes.map(({ value }) => value)));
  if (named.size === 0) return [];
  return unit.facts.calls.flatMap((call) => call.arguments.slice(1).flatMap(({ value }): readonly Handed[] => {
    const key = [wordOf(unit, value), ...boundTo(unit, value)].find((name) => name !== undefined && isVersion(name));
    const origin = key === undefined ? undefined : originOf(program, unit, value);
    return key !== undefined && origin?.is === 'clock' && !origin.shifted && isStore(program, unit, call) && !isMereToken(unit, call, value) ? [{ call: origin.call, key, origin }] : [];
  }));
}

/** `row.version = Date.now(); await row.save()`; a `passwordVersion` is only compared for being the same. */
function assigned(program: Program, unit: FileUnit): readonly Handed[] {
  return membersWritten(program, unit).flatMap(({ property: key, value }) => {
    const origin = value !== undefined && isVersion(key) && !isOwnVersion(key) ? originOf(program, unit, value) : undefined;
    return origin?.is === 'clock' && !origin.shifted ? [{ call: origin.call, key, origin }] : [];
  });
}

/** `cache.set('catalog:version', version)`: all that the key holds, and the file asks of no version whether it is greater. Any other value would do. */
function isMereToken(unit: FileUnit, call: CallEvent, value: ValueId): boolean {
  if (calledName(unit, call) !== 'set' || call.arguments[1]?.value !== value) return false;
  return !unit.index.comparisons.some(({ event: { operator, left, right } }) => /^[<>]/.test(operator) && [left, right].some((side) => wordsWithin(unit, side).some(isVersion)));
}

function isStore(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const found = callees(program, { unit, call });
  return found.some((callee) => callee.is === 'operation' && callee.operation.is === 'remote-call' && callee.library.category === 'cache') || isOwnCommand(program, { unit, call });
}

interface Written {
  readonly key: string;
  readonly value: ValueId;
  readonly within: ValueId;
}

function columnsOf(program: Program, unit: FileUnit): readonly Written[] {
  return columnsWritten(program, unit).map(({ column, value, within }) => ({ key: column, value, within }));
}

function* membersOf(unit: FileUnit): Iterable<Written> {
  for (const { id: within, members } of unit.index.objects) {
    for (const member of members) if (member.kind === 'property') yield { key: member.key, value: member.value, within };
  }
}

/** `Math.max(now, previous + 1)`. */
function hybridCall(program: Program, unit: FileUnit, id: ValueId): { readonly call: CallEvent; readonly origin: ClockOrigin } | undefined {
  const value = unit.facts.values[id];
  const call = value?.kind === 'result' ? unit.facts.calls[value.call] : undefined;
  if (call === undefined || calledName(unit, call) !== 'max') return undefined;
  for (const argument of call.arguments) {
    const origin = originOf(program, unit, argument.value);
    if (origin?.is === 'clock') return { call, origin };
  }
  return undefined;
}
