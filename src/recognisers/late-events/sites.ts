/** Writes that replace stored state with that of a webhook's event. */
import type { StateKind, StateSender } from '../../catalog/index.ts';
import {
  ENTITLEMENT_COLUMN,
  HANDLING_TABLE,
  NO_ENTITLEMENT_STATUS,
  STATE_SUFFIX,
  UNPAID_STATUS,
  WEBHOOK_ROUTE,
} from '../../link/heuristics/index.ts';
import { isBefore, locate, type FileUnit } from '../../link/ir/index.ts';
import type { EventWrite } from '../../link/program-facts.ts';
import { sitesAt } from '../../link/query/index.ts';
import { stringOf, textOfFile, type Program } from '../../link/values/index.ts';
import { callsRunNow } from '../../models/calls/index.ts';
import {
  knownEffectsOfCalls,
  normaliseColumnName,
  pathOf,
  runsOnFailure,
  savedEntities,
  tableNameOf,
} from '../../models/side-effects/index.ts';
import type { Assignment, SideEffect } from '../../models/side-effects/index.ts';
import { guardOf } from './guards.ts';
import { KINDS, handlersIn, runsFor, type Handler } from './handlers.ts';

/** One for each kind of event, since one cure serves all its writes. It is the least guarded. */
export function eventWritesOf(program: Program, unit: FileUnit): readonly EventWrite[] {
  const found = sitesAt(unit, handlersIn(program, unit), (handler) => writesOf(program, unit, handler));
  return KINDS.flatMap((kind) => {
    const writes = found.filter((write) => write.kind === kind);
    const unguarded = writes.filter(({ guard }) => guard === 'none');
    const worst = unguarded[0] ?? writes.find(({ guard }) => typeof guard === 'object') ?? writes[0];
    const related = new Map(unguarded.flatMap((write) => write.related).map((one) => [JSON.stringify(one.location), one]));
    related.delete(JSON.stringify(worst?.location));
    return worst === undefined ? [] : { ...worst, related: [...related.values()] };
  });
}

function writesOf(program: Program, unit: FileUnit, handler: Handler): readonly EventWrite[] {
  const { kind, event, fn, span } = handler;
  const text = `${unit.path} ${textOfFile(program, unit.path) ?? ''}`;
  const senders = sendersOf(program, unit, handler, text);
  if (senders.length === 0 && !WEBHOOK_ROUTE.test(text)) return [];
  const mayBeOrdered = senders.length === 0 || senders.some(({ order }) => order === 'attempted');
  const [timeField] = senders.every(({ time }) => time?.resolution === 'fine') ? (senders[0]?.time?.fields ?? []) : [];
  const calls = callsRunNow(fn.unit, fn.function).map((call) => ({ unit: fn.unit, call, frame: fn.frame }));
  return knownEffectsOfCalls(program, calls, Infinity, (ref) => !runsFor(program, ref, event)).flatMap((write): EventWrite | [] => {
    const state = runsOnFailure(write) ? undefined : stateWritten(program, write.effect, kind);
    if (state === undefined) return [];
    const guard = guardOf(program, { ...handler, senders }, write, state);
    const { ref } = write.effect;
    return {
      kind,
      timeField,
      column: state.column,
      guard: guard === 'none' && mayBeOrdered ? { doubt: 'no guard was found, but its sender may deliver in order' } : guard,
      location: locate(unit, pathOf(write).findLast((hop) => hop.unit === unit)?.call.span ?? span),
      related: [{ location: locate(ref.unit, ref.call.span), message: "the event's state is written here" }],
    };
  });
}

/** Senders share names such as `payment.failed` with each other, and with an application's own messages. */
function sendersOf(program: Program, unit: FileUnit, { senders, event }: Handler, text: string): readonly StateSender[] {
  if (event === '') return senders;
  const named = senders.filter(({ title }) => new RegExp(title.replace(' ', '.?'), 'i').test(text));
  if (named.length > 0) return named;
  const dependencies = program.binder.dependenciesAt(program.binder.packageOf(unit.path));
  return senders.filter(({ packages }) => packages.some((start) => dependencies.some((name) => name.startsWith(start))));
}

/** The status that the write replaces, or else a subscription's plan. */
function stateWritten(program: Program, effect: SideEffect, kind: StateKind): Assignment | undefined {
  if (!['overwrite', 'increment'].includes(effect.operation) || HANDLING_TABLE.test(tableNameOf(effect) ?? '')) return undefined;
  const columns = [...effect.assignments, ...nestedAssignments(program, effect)];
  const statuses = columns.filter(({ column }) => STATE_SUFFIX.test(column));
  if (statuses.length === 0 && kind === 'subscription')
    return columns.find(({ column }) => ENTITLEMENT_COLUMN.test(normaliseColumnName(column)));
  return statuses.find(({ constant }) => {
    if (typeof constant !== 'string') return true;
    if (kind === 'subscription') return !NO_ENTITLEMENT_STATUS.test(constant);
    return kind === 'payment' ? UNPAID_STATUS.test(constant) : constant.toLowerCase() === 'sent';
  });
}

/** `order.payment.status = 'failed'; await order.save()`. */
function nestedAssignments(program: Program, { ref }: SideEffect): readonly Assignment[] {
  const { unit, call, frame } = ref;
  const saved = savedEntities(ref);
  return (saved.length === 0 ? [] : [...unit.index.memberWrites]).flatMap(([id, writes]) => {
    const part = unit.value(id);
    if (part?.kind !== 'member' || !saved.includes(part.object)) return [];
    return writes.flatMap(({ property, event }) => {
      if (event.value === undefined || !isBefore(event, call)) return [];
      const value = { unit, id: event.value, frame };
      return { column: String(property), values: [value], constant: stringOf(program, value), relative: false };
    });
  });
}
