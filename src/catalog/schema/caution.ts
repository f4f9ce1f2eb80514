/** A note beside a finding's fix. One tag has one text, which is a sentence with code in backticks. */
export interface Caution {
  readonly tag: string;
  readonly text: string;
  /** The fix would add a fault without it, so a finding states it in the fix itself. */
  readonly inFix?: true;
}
