/** Places where a question is not worth a reviewer's time. The rule's verdict there does not change. */
import type { LockAcquisition, RepeatedEffect, RetryConstruct } from '../../../src/link/program-facts.ts';
import type { Hotspot } from '../core/finding.ts';

/** `cache.wrap`, `cachedQuery` and `getOrSet`, but not `cache.withLock` or `cache.set`. */
const READ_THROUGH = /cache\.(?:wrap|remember|fetch|get)\w*$|(?:^|\.)(?:cached\w*|withCache|get\w*Or(?:Set|Load|Compute))$/i;

/** A lock against a cache stampede: a second holder only computes the value again. */
export function guardsCacheFill({ what, section }: LockAcquisition): boolean {
  return (
    READ_THROUGH.test(what) &&
    !/lock/i.test(what) &&
    section.effects.every(({ late, effect }) => late === 'harmless' || effect === 'unknown')
  );
}

/** Only a refusal is retried, and it cannot follow a write that lasts. */
export function repeatsNoWrite({ onlyRefusals }: RetryConstruct, writes: readonly RepeatedEffect[]): boolean {
  return onlyRefusals === true && writes.every(({ failsWithAttempt }) => failsWithAttempt === true);
}

/** `scripts/test-webhook.js`, `debug_inbound.ts` and `prisma/seed.ts`, but not `test-run.service.ts`. */
const DEVELOPMENT_SCRIPT = /(?:^|\/)(?:debug[-_][\w-]+|seed)\.[cm]?[jt]s$|(?:^|scripts\/)(?:test|seed)[-_][\w-]+\.[cm]?[jt]s$/;
const ONLY_IN_PRODUCTION: ReadonlySet<Hotspot['source']> = new Set(['unused-code', 'url-timeout', 'unknown-fanout', 'clock-key']);

/** A question about production traffic, in a script that a developer runs. */
export function isInDevelopmentScript({ source, location }: Pick<Hotspot, 'source' | 'location'>): boolean {
  return ONLY_IN_PRODUCTION.has(source) && DEVELOPMENT_SCRIPT.test(location.path);
}
