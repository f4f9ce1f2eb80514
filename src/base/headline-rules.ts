/**
 * The rules of the four headline hazards: no timeout, retries without jitter or an idempotency key, ordering by the wall clock, and
 * locks without fencing. `require-backoff` is here because its hotspots also carry the question about jitter.
 */
export const HEADLINE_RULES: readonly string[] = [
  'require-timeout',
  'require-backoff',
  'require-jitter',
  'require-idempotency-key',
  'no-wall-clock-ordering',
  'require-fencing',
];
