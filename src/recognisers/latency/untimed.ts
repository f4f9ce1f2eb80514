/** Counts the HTTP requests with no timeout on the longest path, so that advice can share a lease among them. */

export interface Untimed {
  /** One after another, with all attempts. */
  readonly requests: number;
  /** The most attempts of one of them. */
  readonly attempts: number;
  /** What their libraries wait between attempts. */
  readonly delayMs: number;
}

interface Counted {
  readonly untimed?: Untimed;
}

export function bothUntimed({ untimed: a }: Counted, { untimed: b }: Counted, add: (a: number, b: number) => number): Counted {
  const untimed =
    a && b
      ? { requests: add(a.requests, b.requests), attempts: Math.max(a.attempts, b.attempts), delayMs: add(a.delayMs, b.delayMs) }
      : (a ?? b);
  return untimed ? { untimed } : {};
}

/** `attempts` is 1 for a loop that is no retry. */
export function repeatedUntimed({ untimed }: Counted, times: number, attempts: number): Counted {
  if (untimed === undefined) return {};
  return { untimed: { requests: times * untimed.requests, attempts: attempts * untimed.attempts, delayMs: times * untimed.delayMs } };
}
