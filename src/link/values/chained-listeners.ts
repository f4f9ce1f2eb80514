import { possibleValuesOf, type Abstract, type CallRef } from './abstract.ts';
import type { Program } from './program.ts';

const RETURNS_RECEIVER: ReadonlySet<unknown> = new Set(['on', 'once', 'addListener']);

/** The library's value that `client.on(event, listener)` returns. Without a listener, such a call returns the event or a promise of it. */
export function chainedEmitter(program: Program, { unit, call, frame }: CallRef): Abstract | undefined {
  const callee = unit.callee(call);
  if (callee?.kind !== 'member' || !RETURNS_RECEIVER.has(callee.property) || call.arguments.length < 2) return undefined;
  const receiver = program.evaluate({ unit, id: callee.object, frame });
  return possibleValuesOf(receiver).some(({ is }) => is === 'library') ? receiver : undefined;
}
