/** A stand-in for a payment or mail provider. It acts once for each idempotency key, and on every POST without one. */
import { createServer } from 'node:http';
import { portOf } from '../../servers/listen.ts';
import { PAID_SESSION, SUBSCRIBED_SESSION } from '../stripe.ts';
import { noTransfers, serveTransfers, type Transfers } from './transfers.ts';

export interface StateEvent {
  readonly id: string;
  readonly customer: string;
  readonly subscription: string;
  readonly status: string;
  readonly occurredAt: string;
  /** The same time in whole seconds. */
  readonly created: number;
}

export interface Provider {
  readonly port: number;
  /** The values that it acted on, in order, by key. */
  readonly accepted: Map<unknown, string>;
  /** The statuses with which it refuses the next requests. 402 is a decline, which it replays for that key. */
  readonly refusals: number[];
  readonly declinedKeys: Set<unknown>;
  readonly transfers: Transfers;
  /** What has happened so far. `/subscriptions` answers with the last status of each subscription, or of `?id`. */
  readonly history: StateEvent[];
  readonly close: () => void;
}

export async function startProvider(): Promise<Provider> {
  const accepted = new Map<unknown, string>();
  const refusals: number[] = [];
  const declinedKeys = new Set<unknown>();
  const transfers = noTransfers();
  const history: StateEvent[] = [];
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    if (request.url === '/silent') return;
    let body = '';
    request.on('data', (chunk: Buffer) => (body += chunk.toString()));
    request.on('end', () => {
      if (request.url?.startsWith('/v1/transfers') === true) {
        serveTransfers(transfers, request, body, response);
        return;
      }
      const session = [PAID_SESSION, SUBSCRIBED_SESSION].find(({ id }) => request.url === `/v1/checkout/sessions/${id}`);
      if (session !== undefined) {
        response.end(JSON.stringify(refusals.shift() === 402 ? { ...session, payment_status: 'unpaid' } : session));
        return;
      }
      if (request.url?.startsWith('/subscriptions') === true) {
        const id = new URLSearchParams(request.url.split('?')[1]).get('id');
        const current = new Map(history.map(({ subscription, status }) => [subscription, status]));
        response.end(JSON.stringify(id === null ? [...current.values()] : [current.get(id)]));
        return;
      }
      const refusal = refusals.shift();
      if (request.url?.startsWith('/v1/subscriptions/') === true) {
        // A second cancellation is refused. With 504, a gateway has lost the reply to one that took effect.
        const cancels = request.method === 'DELETE';
        response.statusCode = refusal ?? (cancels && accepted.has(request.url) ? 404 : 200);
        if (cancels && [200, 504].includes(response.statusCode)) accepted.set(request.url, 'canceled');
        const status = accepted.get(request.url) ?? 'active';
        response.end(JSON.stringify(response.statusCode === 200 ? { status } : { error: { message: 'refused' } }));
        return;
      }
      const key = (request.url === '/ignores-keys' ? undefined : request.headers['idempotency-key']) ?? Symbol();
      if (refusal === 402) declinedKeys.add(key);
      const status = declinedKeys.has(key) ? 402 : refusal;
      if (status === undefined && request.method === 'POST' && !accepted.has(key)) {
        const { value, amount } = JSON.parse(body) as { value?: unknown; amount?: unknown };
        accepted.set(key, String(value ?? amount));
      }
      response.statusCode = status ?? 200;
      response.end(JSON.stringify(status === undefined ? 'data' : 'error body'));
    });
  });
  const close = (): void => server.close().closeAllConnections();
  return { port: await portOf(server), accepted, refusals, declinedKeys, transfers, history, close };
}
