/** The verdict on a guideline. The review and the page's script both ask here. */

/** From worst to best, each with the item's verdict whose colour it has. */
export const VERDICT_TONES = { fails: 'fail', 'not seen': 'partial', 'to judge': 'review', 'not decided': 'n/a', holds: 'pass' } as const;

export type GuidelineVerdict = keyof typeof VERDICT_TONES;

interface Grounds {
  /** A problem or a confirmed risk is open. */
  readonly hasFault: boolean;
  readonly lacksSafeguard: boolean;
  readonly hasWorkToJudge: boolean;
  /** One of its items passes, and each of the others passes or does not apply. */
  readonly isProven: boolean;
}

export function guidelineVerdict({ hasFault, lacksSafeguard, hasWorkToJudge, isProven }: Grounds): GuidelineVerdict {
  if (hasFault) return 'fails';
  if (lacksSafeguard) return 'not seen';
  if (hasWorkToJudge) return 'to judge';
  return isProven ? 'holds' : 'not decided';
}
