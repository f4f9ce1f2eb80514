/** What the fault of each rule does. The certainties are a judgement, not a measurement. */
import type { ExposedCall, ExposureRequest } from '../../../src/link/program-facts.ts';
import type { Hotspot, HotspotSource } from '../core/finding.ts';

export interface Harm {
  /**
   * - `value`: money, a balance or stock, by the definition of the rule.
   * - `work`: it loses or repeats work, and money if the affected call moves any.
   * - `write`: the same, but only if the affected call is a write.
   * - `repeat`: work may run twice, which costs something only if one of its writes is not idempotent.
   * - `availability`: it delays or fails requests. It loses no money, even on a payment.
   */
  readonly damages: 'value' | 'work' | 'write' | 'repeat' | 'availability';
  /** 1: an ordinary failure or two concurrent requests suffice. 0.5: it takes load or bad timing. 0.25: a long pause or clock skew. */
  readonly certainty: number;
  /** What goes wrong. `{call}` is the affected call. */
  readonly reason: string;
  /** What it affects, if not the calls in its evidence. */
  readonly scope?: ExposureRequest['scope'];
  /** On this target the fault does not count as lost or duplicated work, as with a rare second copy of an e-mail. */
  readonly tolerableFor?: ExposedCall['target'];
}

function harm(damages: Harm['damages'], certainty: number, reason: string): Harm {
  return { damages, certainty, reason };
}

function brokenExclusion(certainty: number, reason: string): Harm {
  return { damages: 'repeat', certainty, reason, scope: 'function' };
}

/** By rule, or by rule and message id. */
const HARMS: Readonly<Record<string, Harm>> = {
  'no-check-then-act': harm('value', 1, 'two requests can pass the check and both act'),
  'no-check-then-act/job': harm('work', 1, 'two runs can both take the same job'),

  'require-idempotency-key': harm('work', 1, 'a retry can repeat {call}'),
  'require-idempotency-key/constant': harm('work', 1, 'a constant key can drop {call}'),
  'require-idempotency-key/redelivered': harm('work', 1, 'a redelivery can repeat {call}'),
  'require-idempotency-key/unattended': harm('value', 1, 'the next run can repeat {call}'),
  'require-idempotency-key/movesValue': harm('value', 1, 'a redelivery can repeat {call}'),
  'require-idempotency-key/overlap': harm('value', 0.75, 'two deliveries can repeat {call}'),
  'require-idempotency-key/webhook': harm('work', 1, 'a resent webhook can repeat {call}'),
  'require-idempotency-key/unasked': { ...harm('repeat', 0.25, "the client's own retry can repeat {call}"), tolerableFor: 'mail' },
  'no-swallowed-remote-error/refunded': harm('value', 1, 'a lost reply can refund money that was paid'),
  'no-swallowed-remote-error/stillBilled': harm('value', 1, 'a customer is still billed after a failed cancellation'),
  'no-early-ack': harm('work', 1, 'a message is lost when its work fails'),
  'no-cron-on-every-replica': harm('work', 1, 'every replica repeats {call}'),
  'no-lost-update': { ...harm('work', 0.75, '{call} can undo a concurrent update'), scope: 'write-back' },
  'no-floating-publish': harm('work', 0.75, '{call} can fail after its caller moves on'),
  'no-remote-call-in-transaction/sends': harm('work', 0.75, '{call} is sent before the commit'),
  'no-dual-write': harm('work', 0.5, 'a crash after the write loses the message'),
  'no-wall-clock-id/repetition': harm('work', 1, 'a key that contains the time lets duplicates through'),

  'require-response-check': harm('write', 0.75, 'a failure of {call} passes as success'),
  'no-swallowed-remote-error': harm('write', 0.5, 'a failure of {call} goes unnoticed'),
  'no-stale-event-write': harm('write', 0.5, 'an older event overwrites newer state'),
  'no-wall-clock-id': harm('write', 0.25, 'two requests can get the same identifier'),
  'no-wall-clock-ordering': harm('write', 0.25, 'timestamps can put changes in the wrong order'),
  'no-wall-clock-ordering/lastWriteWins': harm('write', 0.25, 'timestamps can let an older write win'),
  'no-wall-clock-ordering/watermark': harm('write', 0.25, 'rows behind the watermark are never read'),
  'no-wall-clock-ordering/page': harm('write', 0.25, 'rows that share a time are on no page'),
  'no-wall-clock-ordering/tie': harm('write', 0.25, 'messages that share a time are read in any order'),
  'no-wall-clock-ordering/cursor': harm('write', 0.25, 'rows at or behind the cursor are never read'),

  'require-fencing': harm('write', 0.25, '{call} can run after the lock is lost'),
  'require-fencing/nothingHanded': harm('write', 0.25, 'the protected code can run after the lock is lost'),
  'require-fencing/lateFinish': harm('write', 0.25, 'a slow worker can finish a job that another has taken'),
  'require-fencing/overwritesHolder': harm('write', 0.75, 'two processes can take the lock at once'),
  'require-fencing/kv': harm('write', 0.25, 'two processes can take the lock at once'),
  'require-fencing/twoSteps': harm('write', 0.75, 'two processes can take the lock at once'),
  'require-lease-renewal': brokenExclusion(0.75, 'a former leader keeps working beside the new one'),
  'no-lease-shorter-than-work': brokenExclusion(0.5, 'the lock can expire before its work ends'),
  'require-lock-owner-check': brokenExclusion(0.5, "a late holder can release another's lock"),
  'no-homegrown-leader-election': brokenExclusion(0.25, 'two instances can lead at once'),
  'no-stale-coordination-read': brokenExclusion(0.25, 'a stale read can keep a former owner working'),
  'no-wall-clock-lease': brokenExclusion(0.25, 'clock skew can give a lease two owners'),

  'require-timeout': harm('availability', 1, '{call} can hang with no timeout'),
  'require-timeout/partial': harm('availability', 0.5, 'a slow response can hang {call}'),
  'require-timeout/tooLong': harm('availability', 0.5, '{call} can wait too long'),
  'no-ineffective-timeout': harm('availability', 1, '{call} can hang despite its timeout'),
  'no-dependency-check-in-liveness': harm('availability', 1, 'an outage of a dependency restarts every instance'),
  'no-per-call-resilience': harm('availability', 1, 'a breaker or limiter forgets its state after each call'),
  'no-per-call-resilience/connections': harm('availability', 1, 'every call opens new connections'),
  'no-inert-breaker': harm('availability', 1, 'the circuit breaker does not work in an outage'),
  'require-error-listener': harm('availability', 1, 'a dropped connection can stop the service'),
  'no-one-shot-watch': harm('availability', 1, 'the watch can stop following changes'),
  'require-lock-ttl': harm('availability', 0.75, 'a crash can leave the lock held forever'),
  'require-lock-ttl/unreadReply': harm('work', 1, 'every caller gets the lock'),
  'require-lock-ttl/claim': harm('work', 0.75, 'a crash can leave a job unfinished forever'),
  'require-lock-release': harm('availability', 0.75, 'an early exit leaves the lock held'),
  'no-remote-call-in-transaction': harm('availability', 0.75, 'locks stay held while {call} waits'),
  'no-nested-retry': harm('availability', 0.75, 'nested retries multiply the load in an outage'),
  'no-timeout-inversion': harm('availability', 0.75, 'the caller gives up while the work continues'),
  'no-unbounded-fanout': harm('availability', 0.75, 'a long list starts all its calls at once'),
  'no-insecure-transport': harm('availability', 0.75, 'the traffic can be read or altered on the network'),
  'require-retry-limit': harm('availability', 0.5, 'a lasting failure is retried forever'),
  'require-backoff': harm('availability', 0.5, 'retries keep the load on a failing service'),
  'no-unbounded-read': harm('availability', 0.5, 'a large result can exhaust memory'),
  'no-remote-call-in-loop': harm('availability', 0.5, 'each element waits for {call}'),
  'no-coordination-in-hot-path': harm('availability', 0.5, 'every request waits for coordination'),
  'no-retry-on-permanent-error': harm('availability', 0.5, 'requests that cannot succeed are retried'),
  'no-hardcoded-address': harm('availability', 0.5, 'calls fail when the address changes'),
  'no-pinned-dns': harm('availability', 0.5, 'calls go to the old address after a failover'),
  'propagate-deadline': harm('availability', 0.5, 'work continues after its caller has given up'),
  'require-deregistration': harm('availability', 0.5, 'clients keep calling a stopped instance'),
  'require-healthy-discovery': harm('availability', 0.5, 'requests go to a failing instance'),
  'require-jitter': harm('availability', 0.25, 'clients that fail together retry together'),
  'no-wall-clock-duration': harm('availability', 0.25, 'a clock adjustment changes the time limit'),
};

/** Throws for a rule that has no entry. */
export function harmOf({ rule, messageId = '' }: { readonly rule: string; readonly messageId?: string }): Harm {
  const found = HARMS[`${rule}/${messageId}`] ?? HARMS[rule];
  if (found === undefined) throw new Error(`rules/shared/harm/harms.ts has no entry for ${rule}`);
  return found;
}

/** These point at a lock or a retry, and have no evidence that lists the work. */
const AROUND_WORK: ReadonlySet<HotspotSource> = new Set(['expiring-lock', 'lock-write', 'retried-write', 'retried-post']);

/** That of its rule, unless its source says more. */
export function harmOfHotspot({ rule, source }: Pick<Hotspot, 'rule' | 'source'>): Harm {
  const ofRule = harmOf({ rule });
  if (source === 'keyless-payment') return { ...ofRule, damages: 'value' };
  if (source === 'status-claim') return { ...ofRule, damages: 'work' };
  return AROUND_WORK.has(source) ? { ...ofRule, scope: 'function' } : ofRule;
}
