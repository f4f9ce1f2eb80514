/** What a proof of acknowledgement declares. */

/** By trial: whether the server regards the message as done after the consumer has handled it once and stopped. */
export type Acknowledged = Readonly<Record<string, boolean>>;

export interface AckProof {
  readonly versions: readonly string[];
  /** Other packages that it needs. */
  readonly with?: Readonly<Record<string, string>>;
  /** What the client talks to, and what is read from it. */
  readonly server: string;
  /** Runs the trials with the packages in a folder. */
  readonly run: (folder: string) => Promise<Acknowledged>;
}

export interface Trial<Message = unknown> {
  readonly handle: (message: Message) => unknown;
  /** Options of the consumer. */
  readonly options?: object;
}

export const returns: Trial = { handle: () => Promise.resolve() };
export const throws: Trial = { handle: () => Promise.reject(new Error('the work failed')) };

/** The trials of every library. */
export const RETURNING: Readonly<Record<string, Trial>> = {
  'returns nothing': returns,
  'returns { success: false }': { handle: () => Promise.resolve({ success: false }) },
};

/** The trials of every library that awaits its handler. */
export const COMMON: Readonly<Record<string, Trial>> = { ...RETURNING, throws };

/** Runs trials concurrently, each with a queue name of its own. */
export async function runTrials<Message>(
  trials: Readonly<Record<string, Trial<Message>>>,
  run: (trial: Trial<Message>, queue: string) => Promise<boolean>,
): Promise<Acknowledged> {
  const running = Object.entries(trials).map(async ([name, trial], index) => [name, await run(trial, `trial-${index}`)] as const);
  return Object.fromEntries(await Promise.all(running));
}
