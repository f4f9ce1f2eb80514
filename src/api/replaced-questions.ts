/** Which findings take the place of which hotspots, and which of them ask what the hotspot asked. */
import type { Finding, Hotspot } from '../../rules/shared/core/finding.ts';

export interface ReplacedQuestion {
  readonly kind: Pick<Hotspot, 'rule' | 'source' | 'items'>;
  /** The message ids of its rule that inherit a Fine. Any other is asked about again. */
  readonly same: readonly string[];
  /** The message ids of its rule that stood beside the hotspot, so that its answer was never about them. */
  readonly beside?: readonly string[];
  /** The findings of other rules that replace it, as `rule/messageId`. */
  readonly others?: readonly string[];
}

const OF_DELIVERY = ['webhook', 'webhookD1', 'movesValue', 'overlap', 'unattended'];
const OF_RETRY = ['none', 'redelivered', 'perAttempt', 'constant', 'misplaced', 'outsideStep', 'unasked'];

export const REPLACED_QUESTIONS: readonly ReplacedQuestion[] = [
  {
    kind: { rule: 'require-idempotency-key', source: 'consumer-write', items: ['3.4'] },
    same: OF_DELIVERY,
    beside: OF_RETRY,
    others: ['no-early-ack/markedFirst'],
  },
  { kind: { rule: 'require-idempotency-key', source: 'retried-write', items: ['3.4'] }, same: [...OF_DELIVERY, ...OF_RETRY] },
  { kind: { rule: 'require-idempotency-key', source: 'keyless-payment', items: ['3.4'] }, same: [...OF_DELIVERY, ...OF_RETRY] },
  // It was asked about a request that was not known to write, or to pay.
  { kind: { rule: 'require-idempotency-key', source: 'retried-post', items: ['3.4'] }, same: OF_RETRY },
  { kind: { rule: 'require-fencing', source: 'expiring-lock', items: ['7.2'] }, same: ['unfenced', 'unfencedRead'] },
  {
    kind: { rule: 'require-fencing', source: 'status-claim', items: ['7.2'] },
    same: ['lateFinish', 'unfenced', 'unfencedRead', 'otherConnection', 'nothingHanded', 'twoSteps', 'overwritesHolder', 'kv'],
  },
  {
    kind: { rule: 'no-wall-clock-ordering', source: 'clock-order', items: ['4.1'] },
    same: ['order', 'lastWriteWins', 'version', 'watermark', 'cursor', 'page', 'monotonicAcross'],
  },
];

export function kindOfFinding({ rule, messageId }: Finding): string {
  return `${rule}/${messageId}`;
}

export function replaces(finding: Finding, { kind, beside = [], others = [] }: ReplacedQuestion): boolean {
  return finding.rule === kind.rule ? !beside.includes(finding.messageId) : others.includes(kindOfFinding(finding));
}

export function asksTheSame({ rule, messageId }: Finding, { kind, same }: ReplacedQuestion): boolean {
  return rule === kind.rule && same.includes(messageId);
}
