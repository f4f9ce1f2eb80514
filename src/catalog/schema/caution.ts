/** A note beside a finding's fix. One tag has one text, which is a sentence with code in backticks. */
export interface Caution {
  readonly tag: string;
  readonly text: string;
}
