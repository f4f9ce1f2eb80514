/** Decides whether the opening handshake of a socket has a limit. Unlike a timeout on its calls, that cannot cut the stream. */
import type { DeadlineFacts } from '../../../catalog/schema.ts';
import { flowsTo } from '../../../link/dataflow/index.ts';
import { sameValue, type CallEvent } from '../../../link/ir/index.ts';
import type { DeadlineSite } from '../../../link/program-facts.ts';
import { creationOptions, isDisablingValue, optionAt, possibleValuesOf, projectCallees, textOf } from '../../../link/values/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { clientOutcome } from '../clients/client-outcome.ts';
import { isLoopbackAt } from '../exemptions/local-targets.ts';
import { isRacedByCallers } from '../exemptions/raced-by-callers.ts';
import type { Client } from '../model/client.ts';
import { toDeadline } from '../model/deadline.ts';
import { isOptionAdded } from '../options/indirect-options.ts';
import { boundAround } from '../timers/bounds.ts';
import { callsDuringHandshake, isTimer } from '../timers/handshake-timers.ts';

/** Empty if the client has no handshake, limits it, or stays on this machine. */
export function unlimitedHandshake(program: Program, client: Client, facts: DeadlineFacts): Pick<DeadlineSite, 'handshake'> {
  const { creation, operation } = client;
  const { unit } = creation;
  const handshake = operation.is === 'client' ? operation.handshake : undefined;
  if (handshake === undefined || isLoopbackAt(program, creation, handshake.url)) return {};
  const deadline = toDeadline(clientOutcome(program, client), facts);
  const limits = possibleValuesOf(optionAt(program, creationOptions(program, creation), handshake.option));
  if (deadline.kind !== 'unknown' && limits.some((limit) => limit.is !== 'undefined' && !isDisablingValue(limit))) return {};
  const calls = callsDuringHandshake(program, creation, handshake);
  if (calls.some((call) => isTimer(program, { unit, call }))) return {};
  if (deadline.kind === 'unknown') return { handshake: deadline };
  // `once(socket, 'open')` only listens.
  const recipients = calls.filter(
    (call) => textOf(unit.argument(call, 1)) !== handshake.opened || projectCallees(program, { unit, call }).length > 0,
  );
  const mayBeLimited =
    isOptionAdded(program, creation, [handshake.option]) || isHandedOn(program, creation, recipients) || isRaced(program, creation);
  return { handshake: mayBeLimited ? { kind: 'unknown', reason: 'other code may limit its handshake' } : { kind: 'none' } };
}

/** Tests the creation, and the `new Promise(…)` around it. */
function isRaced(program: Program, { unit, call: creation }: CallRef): boolean {
  const outer = unit.passedTo(creation.function)?.call;
  if (outer !== undefined && boundAround(program, unit, outer) !== undefined) return true;
  return [creation, outer].some((call) => call !== undefined && isRacedByCallers(program, { unit, call }));
}

/** Whether the socket is returned, stored in another object, or passed to one of the calls. */
function isHandedOn(program: Program, { unit, call }: CallRef, recipients: readonly CallEvent[]): boolean {
  const fields = [...unit.index.memberWrites].flatMap(([object, writes]) =>
    writes.filter(({ event }) => event.value === call.result).map(({ property }) => ({ object, property })),
  );
  if (fields.some(({ object }) => unit.value(object)?.kind !== 'this')) return true;
  const reads = unit.facts.values.flatMap((value, id) =>
    value.kind === 'member' && fields.some(({ object, property }) => property === value.property && sameValue(unit, object, value.object))
      ? [id]
      : [],
  );
  return flowsTo(program, unit, [call.result, ...reads], {
    edges: ['same'],
    // `this.socket && this.isReady` only tests it.
    barrier: (use, id) => {
      const choice = 'by' in use ? unit.value(use.by) : undefined;
      return choice?.kind === 'choice' && choice.operator === '&&' && choice.options[0] === id;
    },
    matches: (use) => (use.as === 'argument' ? recipients.includes(use.call) : ['return', 'property', 'element'].includes(use.as)),
  }).found;
}
