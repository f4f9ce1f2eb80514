/** The verdict on a guideline. The review and the page's script both ask here. */

/** By the words that reports print: the value of `standing.verdict`, which no rating changes, and the item's verdict whose colour it has. */
export const VERDICTS = {
  Fails: { stored: 'fails', tone: 'fail' },
  Met: { tone: 'pass' },
  'Partly met': { tone: 'partial' },
  'Not met': { tone: 'fail' },
  'Has gaps': { stored: 'not seen', tone: 'partial' },
  'To judge': { stored: 'to judge', tone: 'review' },
  Holds: { stored: 'holds', tone: 'pass' },
  'Not checked': { stored: 'not decided', tone: 'n/a' },
  'For the team': { stored: 'not decided', tone: 'n/a' },
} as const;

/** The ratings that can be a verdict. */
export const RATED = { met: 'Met', partly: 'Partly met', 'not met': 'Not met' } as const;

export type VerdictLabel = keyof typeof VERDICTS;
export type DecidingRating = keyof typeof RATED;
type UnratedLabel = Exclude<VerdictLabel, (typeof RATED)[DecidingRating]>;
export type GuidelineVerdict = (typeof VERDICTS)[UnratedLabel]['stored'];

interface Grounds {
  /** A problem of medium severity or above, or a confirmed risk, is open. */
  readonly hasFault: boolean;
  /** A low problem is open, or a health check, a shutdown handler or capacity is missing. */
  readonly hasGap: boolean;
  readonly hasWorkToJudge: boolean;
  /** One of its items passes, and each of the others passes or does not apply. */
  readonly isProven: boolean;
  /** No entry point was traced, or a package that bears on the guideline was not followed. */
  readonly isUnchecked: boolean;
}

/** Something that is open under a guideline, or that an answer on the page can open. */
export interface Matter {
  /** A `draft` is a risk that nobody has confirmed, and a `practice` a missing one that counts as a gap. */
  readonly kind: 'problem' | 'risk' | 'draft' | 'practice';
  readonly id: string;
  readonly title?: string;
  readonly severity?: string;
  /** Those under which it is listed. */
  readonly guidelines?: readonly number[];
  /** Its position among the places of its problem. */
  readonly place?: number | undefined;
  /** It is open only without this dismissal. */
  readonly dismissedBy?: string;
  /** It is open only without one of these risks. */
  readonly coveredBy?: readonly string[];
}

/** What the page's script needs to give the verdict that the next review will. */
export interface VerdictBasis {
  /** The grounds that no answer on the page changes. */
  readonly fixed: Omit<Grounds, 'hasFault' | 'hasGap' | 'hasWorkToJudge'>;
  readonly matters: readonly Matter[];
  /** The risks whose closing would make the recorded rating outdated. */
  readonly behindRating: readonly string[];
}

export function weightOf({ kind, severity }: Pick<Matter, 'kind' | 'severity'>): 'fault' | 'gap' | 'to judge' {
  if (kind === 'draft') return 'to judge';
  return kind === 'practice' || (kind === 'problem' && severity === 'low') ? 'gap' : 'fault';
}

export function groundsOf(open: readonly Matter[], openHotspots: number, fixed: VerdictBasis['fixed']): Grounds {
  const weights = new Set(open.map(weightOf));
  return {
    ...fixed,
    hasFault: weights.has('fault'),
    hasGap: weights.has('gap'),
    hasWorkToJudge: weights.has('to judge') || openHotspots > 0,
  };
}

export function isDeciding(rating: string): rating is DecidingRating {
  return Object.hasOwn(RATED, rating);
}

/** The first verdict that applies. `rating` is one that a person has confirmed, and that is still current. */
export function guidelineVerdict(grounds: Grounds): UnratedLabel;
export function guidelineVerdict(grounds: Grounds, rating: string | undefined): VerdictLabel;
export function guidelineVerdict({ hasFault, hasGap, hasWorkToJudge, isProven, isUnchecked }: Grounds, rating = ''): VerdictLabel {
  if (hasFault) return 'Fails';
  if (isDeciding(rating)) return RATED[rating];
  if (hasGap) return 'Has gaps';
  if (hasWorkToJudge) return 'To judge';
  if (isProven) return 'Holds';
  return isUnchecked ? 'Not checked' : 'For the team';
}
