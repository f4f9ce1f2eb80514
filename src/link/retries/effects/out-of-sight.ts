/** `retry(() => buildApi.createBuild(order))` of a client that is out of sight: that it is retried says that it goes out, and its name that it makes something. */
import type { Callee } from '../../calls/callee.ts';
import { calleeName } from '../../calls/name.ts';
import { askedByWords } from '../../reach/by-words.ts';
import { harmless } from '../../reach/presumed.ts';
import type { OperationCallee } from '../../reach/through-given.ts';
import type { CallRef } from '../../values/abstract.ts';

/** `client.send(command)`, `api.post(path)`: they carry whatever they are given. */
const carrying = /^(send|post)$/;

export function madeOutOfSight(ref: CallRef, callee: Callee): OperationCallee | undefined {
  const asked = askedByWords(ref, callee);
  const makes = asked?.operation.is === 'remote-call' && asked.operation.effect === 'write' && asked.library.category !== 'database';
  return makes && !carrying.test(asked.name) && !harmless.test(calleeName(ref.unit, ref.call)) ? asked : undefined;
}
