/** Work for one element that asks a client which is out of sight: `users.map((user) => crmClient.updateContact(user))`. */
import type { FunctionId } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import { once, type Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { askedByWords } from '../reach/by-words.ts';
import type { Outgoing } from '../reach/outgoing.ts';
import { callsRunNow } from '../reach/run-now.ts';
import { isWaitedFor } from '../reach/waited.ts';

const none: readonly Outgoing[] = [];

/** The first such call, through own functions too; stores are left out, as they are where they are seen. */
export function askedOutOfSight(program: Program, unit: FileUnit, id: FunctionId): readonly Outgoing[] {
  const facts = unit.facts.functions[id];
  return facts === undefined ? none : once(program, 'asked out of sight', facts, none, () => firstAsked(program, unit, id));
}

function firstAsked(program: Program, unit: FileUnit, id: FunctionId): readonly Outgoing[] {
  for (const call of callsRunNow(unit, id)) {
    const ref = { unit, call };
    const [callee, ...others] = call.used === 'awaited' || call.used === 'returned' || call.used === 'chained' ? callees(program, ref) : [];
    if (callee === undefined || others.length > 0) continue;
    const asked = askedByWords(ref, callee);
    if (asked?.library.category === 'vendor') return [{ ref, callee: asked, hops: [], waited: isWaitedFor(ref) }];
    const [inner] = callee.is === 'function' ? askedOutOfSight(program, callee.fn.unit, callee.fn.function) : none;
    if (inner !== undefined) return [{ ...inner, hops: [ref, ...inner.hops], waited: inner.waited && isWaitedFor(ref) }];
  }
  return none;
}
