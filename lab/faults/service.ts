/** The HTTP service that every case calls. It injects one fault, and records the work that it does. */
import { createServer, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { portOf } from '../servers/listen.ts';
import type { Fault } from './case.ts';

/** The length of a ban and of a slow call. */
export const FAULT_MS = 3000;
/** Longer than the usual advised timeout of 5 s. */
export const SLOW_ANSWER_MS = 7000;
const WORK_ID = /(?:healthy|faulted|later)(?:-\d+)?/;

export interface Service {
  readonly url: string;
  /** The ids of the work done, with repeats. */
  readonly done: readonly string[];
  /** Requests answered with 400 or 429. */
  readonly refused: () => number;
  readonly inject: (fault: Fault) => void;
}

/** Starts a service that ends with the process. It deduplicates on `Idempotency-Key`, with 409 while the first request runs. */
export async function startService(): Promise<Service> {
  const done: string[] = [];
  const keys = new Map<unknown, 'running' | 'done'>();
  let fault: Fault | undefined;
  let bannedUntil: number | undefined;
  let attempts = 0;
  let refused = 0;

  const secondsOfBan = (): number => {
    if (fault !== 'retryAfter') return 0;
    bannedUntil ??= performance.now() + FAULT_MS;
    return Math.ceil((bannedUntil - performance.now()) / 1000);
  };

  const statusFor = async (request: IncomingMessage): Promise<number | 'cut'> => {
    const id = WORK_ID.exec(`${request.url ?? ''} ${await text(request)}`)?.[0] ?? '';
    const isFirstAttempt = id === 'faulted' && ++attempts === 1;
    if (secondsOfBan() > 0) return 429;
    if (fault === 'permanentError' && id === 'faulted') return 400;
    if (fault === 'typeError' && isFirstAttempt) return 'cut';
    const key = request.headers['idempotency-key'] ?? Symbol('no key');
    if (keys.has(key)) return keys.get(key) === 'running' ? 409 : 200;
    keys.set(key, 'running');
    if (fault === 'slowCall' && isFirstAttempt) await sleep(FAULT_MS);
    keys.set(key, 'done');
    done.push(id);
    if (fault === 'slowAnswer' && isFirstAttempt) await sleep(SLOW_ANSWER_MS);
    return 200;
  };

  const server = createServer({ keepAliveTimeout: 120_000 }, (request, response) => {
    const reply = (status: number | 'cut'): void => {
      if (status === 'cut') {
        response.destroy();
        return;
      }
      if (status === 400 || status === 429) refused += 1;
      if (status === 429) response.setHeader('retry-after', secondsOfBan());
      // Telegram's client needs `ok` and `result`.
      const body = status === 200 ? { id: 'done', ok: true, result: [] } : { error: { message: 'not done' } };
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    };
    statusFor(request).then(reply, () => response.destroy());
  });

  return {
    url: `http://127.0.0.1:${await portOf(server)}`,
    done,
    refused: () => refused,
    inject: (next) => {
      fault = next;
      if (next === 'droppedConnection') server.closeAllConnections();
    },
  };
}
