/** Stands in for Stripe, which reports a payment of 50. */
import { createHmac } from 'node:crypto';

// Stripe's library only verifies the signature here. It sends no request.
export const STRIPE_SETTINGS = { STRIPE_KEY: 'dummy', WEBHOOK_SECRET: 'dummy' };
const EVENT = JSON.stringify({ id: 'evt_1', type: 'payment_intent.succeeded', data: { object: { customer: 'ada', amount: 50 } } });

/** Posts the signed event, and describes the response. */
export function deliver(port: number): Promise<string> {
  const seconds = Math.floor(Date.now() / 1000);
  const signature = createHmac('sha256', STRIPE_SETTINGS.WEBHOOK_SECRET).update(`${seconds}.${EVENT}`).digest('hex');
  const headers = { 'content-type': 'application/json', 'stripe-signature': `t=${seconds},v1=${signature}` };
  return fetch(`http://127.0.0.1:${port}/webhooks/stripe`, {
    method: 'POST',
    headers,
    body: EVENT,
    signal: AbortSignal.timeout(30_000),
  }).then(
    ({ status }) => `status ${status}`,
    () => 'no response',
  );
}
