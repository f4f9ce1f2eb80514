/** Says how a missing timeout can be fixed together with the others of its library. */
import { advisedMs, sharedTimeouts } from '../../src/link/index.ts';
import type { DeadlineSite } from '../../src/link/program-facts.ts';
import type { TimeoutGroup } from '../shared/core/finding.ts';
import type { MessageId } from './messages.ts';

/** With the other messages, the code has a setting that would override a shared one, or needs more than a timeout. */
const OMISSIONS: ReadonlySet<MessageId> = new Set(['call', 'letGo', 'client', 'wrapper', 'notInUrl', 'connectOnly']);

/** `fix` is the advice for this site alone, as a sentence. `isShortened`: the duration of a shared helper would not fit here. */
export function timeoutGroupOf({ library, remedy }: DeadlineSite, messageId: MessageId, fix: string, isShortened: boolean): TimeoutGroup {
  const group = { library: library.title, ms: advisedMs(fix) };
  if (!OMISSIONS.has(messageId) || remedy.written !== undefined || remedy.special !== undefined) return group;
  const hasHelper = !isShortened && sharedTimeouts.some(({ name }) => name === library.title);
  const helper = `Or use one helper with a timeout, which \`fallacies explain ${library.title}\` prints.`;
  return hasHelper ? { ...group, helper } : group;
}
