import { locate } from '../ir/unit.ts';
import type { NamedCall } from '../program-facts.ts';
import type { CallRef } from './abstract.ts';
import { calleeText } from './name.ts';

/** A call as a message names it. */
export function namedCall({ unit, call }: CallRef): NamedCall {
  return { callee: calleeText(unit, call), location: locate(unit, call.span) };
}
