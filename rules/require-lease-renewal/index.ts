import { cures } from '../shared/advice/cures.ts';
import { FENCE, LEADER_DEADLINE } from '../shared/advice/lock-notes.ts';
import { quoted } from '../shared/advice/code-names.ts';
import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { LeaderLease, Unknown } from '../../src/link/program-facts.ts';

export type MessageId = 'notRenewed' | 'lossIgnored' | 'workContinues' | 'holderOverwritten' | 'updateRejected';

export default defineRule<object, MessageId>({
  id: 'require-lease-renewal',
  description: 'Require a leader to renew its lease, and to stop when it loses it.',
  question: 'Does every leader keep its lease alive and react to its loss?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'strict',
  items: ['7.6'],
  messages: {
    notRenewed: {
      what: '`{what}` creates {noun} for leadership, and nothing renews it.',
      why: 'When its TTL ends, a second leader is elected beside this one.',
      fix: cures.leaderElection.variants.renew,
    },
    lossIgnored: {
      what: 'Nothing stops the leader when it loses {noun} from `{what}`.',
      why: 'After a pause or a network partition, two instances act as leader.',
      fix: cures.leaderElection.variants.stop,
    },
    workContinues: {
      what: 'When the leader loses {noun} from `{what}`, {running}.',
      why: 'After a pause or a network partition, two instances act as leader.',
      fix: cures.leaderElection.variants.stop,
    },
    holderOverwritten: {
      what: '`{what}` sets the holder of {noun} without a `resourceVersion`.',
      why: 'The patch succeeds for every candidate, so several instances act as leader.',
      fix: cures.versionCheck.variants.kubernetes,
    },
    updateRejected: {
      what: '`{what}` replaces {noun} without a `resourceVersion`.',
      why: 'The server rejects that with status 422, so the Lease is never renewed or taken over.',
      fix: cures.versionCheck.variants.kubernetes,
    },
  },
  judge: ({ leaderLeases }) => leaderLeases.map(judgeLease),
});

function judgeLease(lease: LeaderLease): SiteVerdict<MessageId> {
  const { location, what, noun, renewal, loss, deadline } = lease;
  if (lease.withoutVersion === 'overwrites') return breaks(location, 'holderOverwritten', { what, noun });
  if (lease.withoutVersion === 'rejects') return breaks(location, 'updateRejected', { what, noun });
  const notes = [LEADER_DEADLINE, FENCE];
  if (renewal.kind === 'none') return breaks(location, 'notRenewed', { what, noun, renewal: quoted(renewal.member) }, { notes });
  if (loss.kind === 'ignored' && deadline === undefined) {
    const { advice, running } = loss;
    return running === undefined
      ? breaks(location, 'lossIgnored', { what, noun, advice }, { notes })
      : breaks(location, 'workContinues', { what, noun, advice, running }, { notes });
  }
  const doubt = doubtAboutLeader(lease);
  return doubt === undefined
    ? holds(location, 'the leader checks a monotonic deadline that ends before its lease')
    : unknown(location, doubt);
}

/** Why the leader is not proved to stop in time. Undefined if it is. */
export function doubtAboutLeader({ renewal, loss, deadline }: LeaderLease): Unknown | undefined {
  if (renewal.kind === 'unknown') return renewal;
  if (deadline !== undefined) return deadline.kind === 'unknown' ? deadline : undefined;
  if (loss.kind === 'unknown') return loss;
  return { kind: 'unknown', reason: 'no local deadline was found, and the loss may be reported after the next leader has started' };
}
