/** Gives a risk its stakes and score. The weights are a judgement, and README.md lists them. */
import type { Stakes } from '../../rules/shared/core/finding.ts';
import { harmOf } from '../../rules/shared/harm/harms.ts';
import { compareHarm, SEVERITY_WEIGHT, type Priority } from '../../rules/shared/harm/ranking.ts';
import type { RiskScore, SystemRisk } from '../model/review.ts';
import type { RiskSite } from './risk-sites.ts';

const IMPACT = { money: 16, messages: 6, data: 5, outage: 4, security: 4, degradation: 2 } as const;
const STAKES_OF_IMPACT: Readonly<Record<SystemRisk['impact'], Stakes>> = {
  money: 'money',
  messages: 'work',
  data: 'work',
  outage: 'request',
  security: 'request',
  degradation: 'request',
};
/** For the evidence of a check, which has no rule to give its certainty. */
const CHECK_CERTAINTY = { money: 1, messages: 1, data: 0.5, outage: 1, security: 0.75, degradation: 0.5 } as const;
export const MAX_REACH = 3;

/** A medium outage with nothing in doubt just qualifies. */
export const FIRST_PAGE_SCORE = IMPACT.outage * SEVERITY_WEIGHT.medium;

interface Adjustment {
  readonly of: 'consequence' | 'certainty';
  readonly factor: number;
  readonly reason: string;
  readonly applies: (site: RiskSite) => boolean;
}

const ADJUSTMENTS: readonly Adjustment[] = [
  {
    of: 'consequence',
    factor: 1.5,
    reason: 'a stall spreads from one service to another',
    applies: ({ evidence, peer }) => evidence.risk === 'no-timeout' && peer?.kind === 'service',
  },
  {
    of: 'consequence',
    factor: 0.5,
    reason: 'the code treats the message as optional',
    applies: ({ evidence, context }) => evidence.risk === 'dual-write' && context?.isCaught === true,
  },
  {
    of: 'consequence',
    factor: 0.25,
    reason: 'the queue limits how many retries run at once',
    applies: ({ evidence, retriesJob }) => evidence.rule === 'require-jitter' && retriesJob,
  },
  {
    of: 'consequence',
    factor: 0.25,
    reason: 'the traffic stays inside the deployment',
    applies: ({ evidence, peer }) => evidence.risk === 'plaintext' && evidence.rule === undefined && !isPublicHost(peer?.host),
  },
  {
    of: 'certainty',
    factor: 0.75,
    reason: 'a data store stalls less often than an API',
    applies: ({ evidence, peer }) => evidence.risk === 'no-timeout' && (peer?.kind === 'database' || peer?.kind === 'cache'),
  },
  {
    of: 'certainty',
    factor: 0.5,
    reason: 'it depends on the size of the data',
    applies: ({ evidence }) => evidence.risk === 'unbounded-read',
  },
  {
    of: 'certainty',
    factor: 0.5,
    reason: 'it takes two events at the same instant',
    applies: ({ evidence, judgement }) => evidence.risk === 'clock-id' && judgement?.messageId !== 'repetition',
  },
  {
    of: 'certainty',
    factor: 0.5,
    reason: 'no manifest shows how the service is probed',
    applies: ({ evidence, service }) => evidence.risk === 'no-health-check' && service?.workloads.length === 0,
  },
  {
    of: 'certainty',
    factor: 0.5,
    reason: 'no service was seen to run this code',
    applies: ({ service }) => service?.kind === 'unassigned',
  },
  {
    of: 'certainty',
    factor: 0.25,
    reason: 'the setting applies only under a condition',
    applies: ({ evidence, context }) => evidence.risk === 'plaintext' && context?.isConditional === true,
  },
];

function isPublicHost(host = ''): boolean {
  return host.includes('.') && !/\.(?:local|internal|svc)$/.test(host);
}

/** `entryPoints` is the number of entry points that count towards its reach. */
export function scoreOf(site: RiskSite, impact: SystemRisk['impact'], entryPoints: number): RiskScore {
  const applied = ADJUSTMENTS.filter(({ applies }) => applies(site));
  const product = (part: Adjustment['of']): number => applied.filter(({ of }) => of === part).reduce((all, { factor }) => all * factor, 1);
  const severity = SEVERITY_WEIGHT[site.evidence.severity ?? 'low'] * product('consequence');
  const consequence = rounded(IMPACT[impact] * severity);
  const certainty = rounded(product('certainty'));
  const reach = rounded(Math.min(MAX_REACH, 1 + Math.log10(1 + entryPoints)));
  const weight = rounded(severity * certainty * (site.judgement ? harmOf(site.judgement).certainty : CHECK_CERTAINTY[impact]));
  return {
    total: rounded(consequence * certainty * reach),
    consequence,
    certainty,
    reach,
    weight,
    reasons: applied.map(({ reason }) => reason),
  };
}

/** A finding has the same stakes as in `check`. */
export function stakesAt({ finding }: RiskSite, impact: SystemRisk['impact']): Stakes {
  return finding?.stakes ?? STAKES_OF_IMPACT[impact];
}

type Rankable = Pick<SystemRisk, 'severity' | 'stakes' | 'score'>;

/** Worst first. */
export function compareRisks(a: Rankable, b: Rankable): number {
  return compareHarm(priorityOf(a), priorityOf(b));
}

export function priorityOf({ severity, stakes = 'request', score }: Rankable): Priority {
  return { stakes, severity, weight: score?.weight ?? 0, reach: score?.reach ?? 1 };
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
