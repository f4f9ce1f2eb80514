/** Fits the questions of a `failure-pause` hotspot to what its code shows. */
import type { PausePolicy } from '../../../src/link/program-facts.ts';

const SAFEGUARDS: Readonly<Record<string, { readonly field: keyof PausePolicy; readonly ifAbsent?: string }>> = {
  'require-backoff': { field: 'growth', ifAbsent: 'Is a fixed delay enough?' },
  'require-jitter': { field: 'jitter', ifAbsent: 'Is it safe without jitter?' },
  'require-retry-limit': { field: 'limit' },
};

/** Whether the code has the safeguard that the rule would ask about. */
export function isAnsweredBy(policy: PausePolicy | undefined, rule: string): boolean {
  const safeguard = SAFEGUARDS[rule];
  return safeguard !== undefined && policy?.[safeguard.field] === true;
}

/** Where the code lacks the safeguard, what is left to ask is whether that matters. */
export function questionAboutLack(policy: PausePolicy | undefined, rule: string): string | undefined {
  const safeguard = SAFEGUARDS[rule];
  return safeguard !== undefined && policy?.[safeguard.field] === false ? safeguard.ifAbsent : undefined;
}
