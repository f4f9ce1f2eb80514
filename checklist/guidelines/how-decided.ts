/** Says in plain words how `judge/verdicts/judge-item.ts` decides an item, for `explain` and docs/reference/checklist.md. */
import { SOURCES } from '../../rules/shared/hotspots/hotspot-sources.ts';
import { rules } from '../../rules/registry.ts';
import type { CheckName, Item, RuleAnswer, SiteKind } from './item.ts';
import { anyOf, scopeOf } from './preconditions.ts';

/** One part of the decision, such as "Rules" or "Not applicable", with its text in whole sentences. */
interface DecisionPart {
  readonly label: string;
  readonly text: string;
}

const CHECKS: Readonly<Record<CheckName, string>> = {
  blastRadius: 'Every peer is identified, and traced to the entry points that fail with it.',
  breakers: 'Calls to services and APIs go through a breaker wherever a request may wait for them. Data stores and brokers need none.',
  bulkheads: 'A shared limiter with a concurrency limit is credited.',
  callsUnderLocks: 'No call to another service is awaited under a lock.',
  capacity: 'Each workload has at least two replicas, a memory limit and, in a cluster, a disruption budget.',
  chains: 'Each request is followed from route to route. It fails if it loops back, or is more than three calls deep.',
  consumers: 'A message that keeps failing is set aside, and none is lost or handled twice at once.',
  decisionRecords: 'The date written in at least one decision record is within the decisionRecordDays setting.',
  deregistration: 'Each server drains on its stop signal, and accepts requests until it has left the load balancer.',
  distantDualWrites: 'No handler reaches a database write and a publish through separate functions.',
  gracefulShutdown: 'Each service handles its stop signal, and finishes its work within the grace period.',
  healthEndpoints: 'Each long-running service answers a health check.',
  lockExpiry: 'Each lock in the inventory has an expiry, even if the rule exempts it.',
  logicalClocks: 'A value that is incremented and merged like a Lamport or vector clock is credited. The algorithm is not verified.',
  nestedTimeouts: 'The timeouts that are set in a handler fit the limit of its gateway, mesh, platform or caller.',
  probes:
    'Liveness depends on no other system. A service that serves more than health checks and metrics has a readiness probe that can fail.',
  provenCoordination: 'Each lock and election comes from a library, a database or a coordination service.',
  quorums: 'Member counts in manifests are odd and at least three, and no lock on a single Redis guards a write.',
  repeatedWrites: 'Payments carry a stable key, even without a retry. What a client library, mesh or broker repeats is safe to repeat.',
  resiliencePolicy: 'Each service has one HTTP library, at most one hand-written retry and at most five timeout values.',
  retriedErrors: 'The mesh retries no permanent 4xx status. Redelivery by a broker is unknown, since it follows any error.',
  retryBackoff: 'Client libraries, the mesh and brokers also wait longer after each failure.',
  retryBudgets: 'Each retried dependency has a breaker or a shared retry budget, and no broker redelivers without a limit.',
  retryJitter: 'Client libraries, the mesh and brokers also randomise their delays.',
  retryLayers: 'The mesh does not retry what the code retries. Other layers that may overlap are unknown.',
  retryLimits: 'Client libraries, the mesh and brokers also limit their attempts.',
  timeLimits: 'The worst case of each handler fits the limit of its gateway, mesh, platform or caller.',
  transport: 'Each connection is encrypted by its address, its client or the mesh.',
};

const SUPPRESSIONS: Readonly<Record<NonNullable<Item['suppressions']>, string>> = {
  'have a reason': 'Each comment that suppresses a finding gives a reason.',
  'have owner and expiry': 'Each comment that suppresses a finding gives a reason, an owner and an expiry date that has not passed.',
};

const CLOCK_USES: Readonly<Record<NonNullable<RuleAnswer['decides']>[number], string>> = {
  order: 'ordering',
  'last-write-wins': 'last-write-wins',
  version: 'versions',
  watermark: 'watermarks',
  id: 'ids',
  lease: 'leases',
  none: 'unclassified readings',
};

const PASSING_SITES: Readonly<Record<SiteKind, string>> = {
  'event-order': 'ordering by one clock or a hybrid clock',
  'peer-address': 'the address of a peer',
};

/** The rules that `rules/shared/hotspots/hotspots.ts` asks about under a source, besides those of the source's own questions. */
const ALSO_ASKED: Readonly<Partial<Record<string, readonly string[]>>> = { 'status-claim': ['no-check-then-act', 'require-fencing'] };

/** The parts that apply to the item, in reading order. `showRule` formats a rule id, for example as a link. */
export function howDecided(item: Item, showRule: (id: string) => string = (id) => id): readonly DecisionPart[] {
  const { check, suppressions, open, needsPerson } = item;
  const { appliesWith = [], cannotPassWith = [] } = scopeOf(item) ?? {};
  const parts: Readonly<Record<string, string | undefined>> = {
    Rules: listed((item.rules ?? []).map((answer) => showRule(answer.rule) + restrictions(answer))),
    'System check': check && CHECKS[check],
    Suppressions: suppressions && SUPPRESSIONS[suppressions],
    Hotspots: listed(hotspotSources(item)),
    [needsPerson ? 'Only a person can answer' : 'Left to a person']: open?.question,
    'Look at': open?.lookAt,
    'Cannot pass':
      cannotPassWith.length > 0
        ? `If the code has any ${anyOf(cannotPassWith)}, the item stays open until a person answers it.`
        : undefined,
    'Not applicable':
      appliesWith.length > 0
        ? `If the rules have nothing to judge, and the code shows none of these: ${[...new Set([...appliesWith, ...cannotPassWith])].join(', ')}.`
        : undefined,
  };
  return Object.entries(parts).flatMap(([label, text]) => (text === undefined ? [] : [{ label, text }]));
}

function listed(names: readonly string[]): string | undefined {
  return names.length === 0 ? undefined : `${names.join(', ')}.`;
}

function restrictions({ decides, messages, againstOnly, passesOn }: RuleAnswer): string {
  const notes = [
    decides && `for ${decides.map((use) => CLOCK_USES[use]).join(', ')}`,
    messages && `only findings of kind ${messages.join(' or ')}`,
    againstOnly && 'can prevent a pass, but not give one',
    passesOn && `passes only ${PASSING_SITES[passesOn]}`,
  ].filter((note) => note !== undefined);
  return notes.length === 0 ? '' : ` (${notes.join('; ')})`;
}

/** Leaves out `unused-code`, which any rule can raise. */
function hotspotSources({ id }: Item): readonly string[] {
  const asksAboutItem = (rule: string): boolean => rules.find((one) => one.id === rule)?.items[0] === id;
  return Object.entries(SOURCES)
    .filter(
      ([source, { items, questions }]) =>
        items?.includes(id) ?? [...Object.keys(questions), ...(ALSO_ASKED[source] ?? [])].some(asksAboutItem),
    )
    .map(([source]) => source);
}
