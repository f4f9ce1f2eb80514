/** How far a reader has come, kept in a variable that outlives one round and is set from the clock. */
import type { ValueId } from '../../extract/file-facts.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { ClockDecision } from '../program-facts.ts';
import { asksForLater } from './asked-later.ts';
import { decision } from './decision.ts';
import { latestReading } from './latest.ts';
import { originOf } from './origin.ts';

/** `let seen = new Date(); const poll = async () => { await events.after(seen); seen = new Date(); }`. `queried`: what was found in the file's own queries. */
export function variablesIn(program: Program, unit: FileUnit, queried: readonly ClockDecision[]): readonly ClockDecision[] {
  const told = new Set(queried.flatMap(({ decides, readings }) => (decides === 'watermark' ? readings.map(({ location }) => location.start.offset) : [])));
  return unit.facts.bindings.flatMap(({ name, captured, writes, function: home }, binding) => {
    if (!captured || !writes.some((write) => write.function !== home)) return [];
    const origins = writes.map(({ value }) => originOf(program, unit, value));
    if (origins.some((origin) => origin?.is === 'stamp' || (origin?.is === 'clock' && told.has(origin.call.span[0])))) return [];
    const reading = writes.flatMap((write) => (write.function === home ? [] : latestReading(program, unit, write.value) ?? [])).at(-1);
    const isAsked = reading !== undefined && readsOf(unit, binding).some((id) => asksForLater(program, unit, id, true));
    return isAsked ? [decision(unit, reading.call.span, { decides: 'watermark', subject: name }, [reading])] : [];
  });
}

function readsOf(unit: FileUnit, binding: number): readonly ValueId[] {
  return unit.facts.values.flatMap((value, id) => (value.kind === 'variable' && value.binding === binding ? [id] : []));
}
