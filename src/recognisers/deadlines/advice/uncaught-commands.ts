/** Keeps the advised timeout away from a library that catches no failed command, such as Socket.IO's adapter. */
import { preconditionNotes } from '../../../catalog/index.ts';
import type { Note, Remedy } from '../../../link/program-facts.ts';
import { calleeText } from '../../../link/values/index.ts';
import type { ClientUse } from '../clients/uses.ts';

/** The remedy for a client that serves both such a library and other commands. It has no edit. */
export function adjustForUncaughtCommands(uses: readonly ClientUse[], remedy: Remedy): Remedy {
  const uncaught = uses.filter(({ isUncaught }) => isUncaught);
  const [first] = uncaught;
  if (first === undefined) return remedy;
  const library = `\`${calleeText(first.ref.unit, first.ref.call)}\``;
  const where = uncaught.every(({ onDuplicate }) => onDuplicate)
    ? `and unset it on each copy that goes to ${library}`
    : 'but only on a second client for the other commands';
  const why: Note = {
    tag: 'uncaught command',
    inFix: true,
    text: `${library} leaves failed commands uncaught, so a timeout there can end the process when Redis stalls.`,
  };
  const others = (remedy.notes ?? []).filter(({ tag }) => tag !== preconditionNotes['no-shared-client'].tag);
  return { fix: `${remedy.fix}, ${where}`, notes: [why, ...others] };
}
