/** Says how a missing timeout can be fixed together with the others of its library. */
import { advisedMs, sharedTimeouts, SLOW_MS, withDuration } from '../../src/link/index.ts';
import type { DeadlineSite, SpecialCall } from '../../src/link/program-facts.ts';
import type { TimeoutGroup } from '../finding.ts';
import type { MessageId } from './messages.ts';

export const HEALTHY_TIME = '<its longest healthy time>';

const LABELS: Readonly<Record<SpecialCall, string>> = {
  payment: 'possible payments',
  'keyless-payment': 'possible payments',
  transfer: 'streams and transfers',
  slow: 'possibly slow calls',
};

/** With the other messages, the code has a setting that would override a shared one, or needs more than a timeout. */
const OMISSIONS: ReadonlySet<MessageId> = new Set(['call', 'letGo', 'client', 'wrapper', 'notInUrl', 'connectOnly']);

export function timeoutGroupOf(site: DeadlineSite, messageId: MessageId): TimeoutGroup {
  const { library, remedy, packageDirectory = '' } = site;
  const group = { library: library.title, packageDirectory };
  const caution = remedy.warning !== undefined && { caution: remedy.warning };
  if (!OMISSIONS.has(messageId) || remedy.written !== undefined) return group;
  if (remedy.special === undefined) return { ...group, ...caution, fix: sharedFixOf(site) };
  // The ordinary duration would be a guess.
  const fix = advisedMs(remedy.fix) >= SLOW_MS ? remedy.fix : withDuration(remedy.fix, HEALTHY_TIME);
  return { ...group, ...caution, ownFix: `${LABELS[remedy.special]}. Use ${fix}.` };
}

function sharedFixOf({ library, remedy, subject, sharedFix }: DeadlineSite): string {
  const shared = sharedTimeouts.find(({ name }) => name === library.title);
  if (shared !== undefined) return `${shared.summary}. For its code, run: fallacies explain ${shared.name}`;
  if (subject === 'wrapper') return `Give the function that they call a default, which is the same as ${remedy.fix}.`;
  if (sharedFix !== undefined) return `Use ${remedy.fix}.`;
  return subject === 'client'
    ? `Create these clients in one function, and there use ${remedy.fix}.`
    : `Make these calls through one function, and there use ${remedy.fix}.`;
}
