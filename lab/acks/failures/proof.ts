/** What a proof of a failing handler declares. */

/** What became of a message whose work always fails. `unhandled`: the rejection ended the process. */
export type FailureOutcome = 'unhandled' | 'redelivered' | 'blocks' | 'failed' | 'dead-lettered' | 'lost';

export interface FailureContext {
  /** Where the packages are installed. */
  readonly folder: string;
  /** What `start` returned. */
  readonly address: string;
  /** A name that no other trial uses. */
  readonly queue: string;
  /** Always rejects. */
  readonly work: () => Promise<never>;
  /** How often `work` was called. */
  readonly attempts: () => number;
}

export type FailureTrial = (context: FailureContext) => Promise<FailureOutcome>;

export interface FailureProof {
  /** The id of the catalog entry, by version of the package. */
  readonly versions: Readonly<Record<string, string>>;
  /** Other packages that it needs. */
  readonly with?: Readonly<Record<string, string>>;
  /** Starts the server and returns its address. Absent if each trial starts its own. */
  readonly start?: () => Promise<string>;
  /** `throws` uses the default settings. `advised` follows the advice, if that is more than rethrowing. */
  readonly trials: { readonly throws: FailureTrial } & Readonly<Record<string, FailureTrial>>;
}

export const WORK_ERROR = 'the work failed';
