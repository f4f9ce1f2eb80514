/** The handlers of events that carry an object's state. */
import type { StateKind } from '../../catalog/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import { projectCallees, type Program } from '../../link/values/index.ts';
import { eventHandlersIn, type EventHandler } from '../../models/entries/senders/index.ts';

export interface Handler extends EventHandler {
  readonly kind: StateKind;
  /** Set if `fn` does not name the event itself, but calls this function to translate it. */
  readonly mapper?: EventHandler['fn'];
}

export const KINDS: readonly StateKind[] = ['subscription', 'payment', 'delivery'];

/** A paid event reports a purchase, which no later event supersedes. */
export function handlersIn(program: Program, unit: FileUnit): readonly Handler[] {
  return eventHandlersIn(program, unit).filter((handler): handler is Handler => handler.kind !== 'paid');
}

/** In `const change = translate(event); await save(change)`, the events are named in `translate`, and its caller handles them. */
export function callersOfMappersIn(program: Program, unit: FileUnit): readonly Handler[] {
  return unit.facts.calls.flatMap((call) => {
    const caller = { unit, function: call.function };
    const inCallees = projectCallees(program, { unit, call }).flatMap((callee) => handlersOf(program, callee));
    return inCallees.map((handler) => ({ ...handler, fn: caller, span: call.span, mapper: handler.fn }));
  });
}

function handlersOf(program: Program, { unit, function: id }: Handler['fn']): readonly Handler[] {
  return handlersIn(program, unit).filter(({ fn }) => fn.unit === unit && fn.function === id);
}
