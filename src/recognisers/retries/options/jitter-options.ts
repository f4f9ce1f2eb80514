/** Does a library randomise its delays, by an option such as `randomize: true` or by default? */
import type { RetryFacts } from '../../../catalog/schema.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import type { Abstract } from '../../../link/values/index.ts';
import { isUnresolvedValue } from '../../../models/settings/index.ts';
import { hasRandomBaseDelay } from './base-delay-source.ts';
import { hasOption, optionValues, readOption, strategyName, UNRESOLVED_OPTIONS, type RetryConfig } from './config.ts';
import { capAtBaseDelay, hasEqualBounds } from './delay-options.ts';

const CAPPED: RetryConstruct['jitter'] = { kind: 'unknown', reason: 'the cap on the delay leaves no room for jitter' };

export function configuredJitter(config: RetryConfig): RetryConstruct['jitter'] {
  const { path, off, alone: repeatPath } = config.facts.jitter;
  // A job with `repeat: { … }` runs on its own, so there may be no other retries to spread out.
  if (hasOption(config, repeatPath)) return { kind: 'unknown', reason: 'only a single job is retried' };
  const isTurnedOff = off !== undefined && optionValues(config, off.path).some((value) => off.values.includes(strategyName(value) ?? ''));
  if (isTurnedOff) return { kind: 'no' };
  const { written, open: mayBeSetElsewhere } = readOption(config, path);
  if (written.length === 0) return mayBeSetElsewhere ? UNRESOLVED_OPTIONS : defaultJitter(config);
  const enabled = written.map(({ value }) => enablesJitter(config.facts, value));
  if (enabled.includes(false)) return { kind: 'no' };
  if (capRemovesJitter(config)) return CAPPED;
  return enabled.includes('unknown') ? { kind: 'unknown', reason: 'the jitter is set elsewhere' } : { kind: 'yes' };
}

/** `{ minTimeout: 1000, maxTimeout: 1000, randomize: true }` always waits a second. */
export function capRemovesJitter(config: RetryConfig): boolean {
  return config.facts.capsJitter === true && (capAtBaseDelay(config) !== undefined || hasEqualBounds(config));
}

function defaultJitter(config: RetryConfig): RetryConstruct['jitter'] {
  const { byDefault, replacedBy } = config.facts.jitter;
  // Slack's `retryConfig: { retries: 3 }` replaces the whole default policy, including its jitter.
  if (optionValues(config, replacedBy).some((value) => value.is === 'object')) return { kind: 'no' };
  if (byDefault === 'unknown') return { kind: 'unknown', reason: 'the server schedules the retries' };
  if (!byDefault && hasRandomBaseDelay(config)) return { kind: 'unknown', reason: 'the first delay is random, but calls may share it' };
  if (!byDefault) return { kind: 'no' };
  return capRemovesJitter(config) ? CAPPED : { kind: 'yes' };
}

/** If the catalog lists no enabling values, any truthy value other than `'none'` enables jitter. */
function enablesJitter({ jitter: { on: enablingValues } }: RetryFacts, value: Abstract): boolean | 'unknown' {
  if (enablingValues === undefined) {
    if (value.is === 'constant') return Boolean(value.value) && value.value !== 'none';
    return value.is === 'function' ? true : 'unknown';
  }
  if (value.is === 'constant') return enablingValues.some((enabling) => enabling === value.value);
  const name = strategyName(value);
  if (name !== undefined) return enablingValues.includes(name);
  return isUnresolvedValue(value) ? 'unknown' : false;
}
