/** A stand-in for Stripe's `/v1/transfers`, after https://docs.stripe.com/api/idempotent_requests. */
import type { IncomingMessage, ServerResponse } from 'node:http';

interface Reply {
  readonly status: number;
  readonly json: unknown;
}

/** What a gateway does with a request that it passes on: no reply, no reply and a delay, a reset, or a status of its own. */
export type Mishap = 'silence' | 'delay' | 'reset' | 409 | 502;

export interface Transfers {
  /** The parameters of each transfer that moved money. */
  readonly made: Readonly<Record<string, string>>[];
  /** The first request and reply for each key, even a failure. Clearing it expires the keys. */
  readonly keys: Map<unknown, { readonly body: string; readonly reply: Reply }>;
  /** Only a decline keeps the money from moving. */
  fault: 'none' | 'decline' | 'lost reply' | 'status 500';
  /** One for each of the next POSTs. */
  readonly mishaps: Mishap[];
  /** Calling one lets a delayed request arrive. */
  readonly delayed: (() => unknown)[];
}

/** An account that can never receive money. */
export const REFUSED = 'acct_closed';

export function noTransfers(): Transfers {
  return { made: [], keys: new Map(), fault: 'none', mishaps: [], delayed: [] };
}

/** Lists or creates transfers. */
export function serveTransfers(transfers: Transfers, request: IncomingMessage, body: string, response: ServerResponse): void {
  const isList = request.method === 'GET';
  const arrive = (): Reply => createOnce(transfers, request.headers['idempotency-key'] ?? Symbol(), body);
  const mishap = isList ? undefined : transfers.mishaps.shift();
  if (mishap !== undefined) {
    if (mishap === 'delay') transfers.delayed.push(arrive);
    else arrive();
    if (mishap === 'reset') response.destroy();
    if (typeof mishap === 'number') response.writeHead(mishap).end(JSON.stringify({ error: { type: 'api_error' } }));
    return;
  }
  const reply = isList ? list(transfers, request.url ?? '') : arrive();
  if (!isList && transfers.fault === 'lost reply') {
    response.destroy();
    return;
  }
  response.statusCode = reply.status;
  response.setHeader('Stripe-Should-Retry', 'false').end(JSON.stringify(reply.json));
}

function list({ made }: Transfers, url: string): Reply {
  const group = new URLSearchParams(url.split('?')[1]).get('transfer_group');
  const data = made.filter((transfer) => group === null || transfer.transfer_group === group);
  return { status: 200, json: { object: 'list', data, has_more: false } };
}

function createOnce(transfers: Transfers, key: unknown, body: string): Reply {
  const first = transfers.keys.get(key) ?? { body, reply: create(transfers, body) };
  transfers.keys.set(key, first);
  return first.body === body ? first.reply : { status: 400, json: { error: { type: 'idempotency_error' } } };
}

function create({ made, fault }: Transfers, body: string): Reply {
  if (new URLSearchParams(body).get('destination') === REFUSED) return { status: 400, json: { error: { type: 'invalid_request_error' } } };
  if (fault === 'decline') return { status: 400, json: { error: { type: 'invalid_request_error', code: 'balance_insufficient' } } };
  const transfer = { id: `tr_${made.length}`, ...Object.fromEntries(new URLSearchParams(body)) };
  made.push(transfer);
  return fault === 'status 500' ? { status: 500, json: { error: { type: 'api_error' } } } : { status: 200, json: transfer };
}
