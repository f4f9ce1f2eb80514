/** Cures that change when a call is repeated. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Fn } from '../../harness/proof.ts';
import { FAULTS, type Cases, type Form } from '../case.ts';
import { load } from '../packages.ts';
import { FAULT_MS } from '../service.ts';
import { isTransient, retry, send, StatusError } from './request.ts';

/** Stands for `Math.random()`, so that runs agree. */
const RANDOM = 0.5;

function loop(attempts: number, delayMs: (attempt: number, error: unknown) => number): Form {
  return ({ url }) =>
    async (id) => {
      for (let attempt = 1; ; attempt++) {
        try {
          await send(url, id);
          return;
        } catch (error) {
          if (attempt === attempts) throw error;
          await sleep(delayMs(attempt, error));
        }
      }
    };
}

const serverDelay = (error: unknown): number => (error instanceof StatusError ? error.retryAfterMs : undefined) ?? 200;

function got(calculateDelay: (state: { attemptCount: number; computedValue: number }) => number): Form {
  return async ({ url }) => {
    const { default: request } = await load<{ default: Fn }>('got');
    return (id) => request(`${url}/${id}`, { retry: { limit: 3, calculateDelay } });
  };
}

const growing = (attempt: number): number => Math.min(100 * 2 ** attempt, 1000);

function timingOut(headers: (id: string) => object): Form {
  return ({ url }) =>
    (id) =>
      retry(() => send(url, id, { headers: headers(id), signal: AbortSignal.timeout(FAULT_MS / 2) }));
}

function filtered(filter?: (error: unknown) => boolean): Form {
  return ({ url }) =>
    (id) =>
      retry(() => send(url, id), filter);
}

export const retryCases: Cases = {
  backoff: {
    cures: ['backoff'],
    packages: [],
    faults: FAULTS,
    before: loop(4, () => 200),
    after: loop(4, (attempt) => growing(attempt) * (1 + RANDOM / 2)),
  },
  'added-jitter': {
    cures: ['backoff'],
    packages: [],
    faults: FAULTS,
    before: loop(4, (_, error) => serverDelay(error)),
    after: loop(4, (_, error) => serverDelay(error) * (1 + RANDOM / 2)),
    // Full jitter shortens a Retry-After.
    control: { form: loop(4, (_, error) => serverDelay(error) * RANDOM), fault: 'retryAfter', harm: 'more refused requests' },
  },
  'got-backoff': {
    cures: ['backoff'],
    packages: ['got'],
    faults: FAULTS,
    before: got(({ computedValue }) => computedValue && 200),
    after: got(({ computedValue, attemptCount }) => computedValue && growing(attemptCount)),
    control: { form: got(({ attemptCount }) => growing(attemptCount)), fault: 'permanentError', harm: 'call hangs' },
  },
  'got-jitter': {
    cures: ['backoff'],
    packages: ['got'],
    faults: FAULTS,
    before: got(({ computedValue }) => computedValue),
    after: got(({ computedValue }) => computedValue && computedValue + RANDOM * 200),
    control: { form: got(({ computedValue }) => computedValue + RANDOM * 200), fault: 'permanentError', harm: 'call hangs' },
  },
  'retry-limit': {
    cures: ['retryLimit'],
    packages: [],
    faults: FAULTS,
    before: loop(Infinity, () => 200),
    after: loop(5, () => 200),
    cost: { harms: { retryAfter: ['call fails', 'less work done'] }, reason: 'A limit gives up in an outage that outlasts its attempts.' },
  },
  'transient-retries': {
    cures: ['transientRetries'],
    packages: ['p-retry'],
    faults: FAULTS,
    before: filtered(),
    after: filtered(isTransient),
  },
  'idempotency-key': {
    cures: ['idempotencyKey'],
    packages: ['p-retry'],
    faults: FAULTS,
    before: timingOut(() => ({})),
    after: timingOut((id) => ({ 'idempotency-key': id })),
  },
  'response-check': {
    cures: ['responseCheck'],
    packages: ['p-retry'],
    faults: FAULTS,
    before:
      ({ url }) =>
      (id) =>
        retry(async () => (await fetch(url, { method: 'POST', body: id })).json(), isTransient),
    after: filtered(isTransient),
  },
};
