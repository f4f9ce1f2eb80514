/** Stands in for Stripe, which reports a payment of 50. */
import { createHmac } from 'node:crypto';

// Stripe's library verifies the signature with these. It sends requests only to the lab's provider.
export const STRIPE_SETTINGS = { STRIPE_KEY: 'dummy', WEBHOOK_SECRET: 'dummy' };
const PAYMENT = { id: 'pi_1', customer: 'ada', amount: 50 };

/** The checkout in which that payment was made. */
export const PAID_SESSION = {
  id: 'cs_1',
  payment_status: 'paid',
  payment_intent: PAYMENT.id,
  customer: PAYMENT.customer,
  amount_total: PAYMENT.amount,
};

/** A later checkout of the same customer. In subscription mode, it names no PaymentIntent. */
export const SUBSCRIBED_SESSION = { ...PAID_SESSION, id: 'cs_2', payment_intent: null };

/** Posts the signed event of the customer's nth payment, and describes the response. */
export function deliver(port: number, nth = 1): Promise<string> {
  return post(port, { id: `evt_${nth}`, type: 'payment_intent.succeeded', data: { object: { ...PAYMENT, id: `pi_${nth}` } } });
}

/** Posts the event of a declined try at the first payment. */
export function deliverDecline(port: number): Promise<string> {
  return post(port, { id: 'evt_declined', type: 'payment_intent.payment_failed', data: { object: PAYMENT } });
}

/** Posts both events of the paid checkout, up to the first that fails. */
export async function deliverCheckout(port: number): Promise<string> {
  const answer = await deliver(port);
  if (answer !== 'status 200') return answer;
  return post(port, { id: 'evt_checkout', type: 'checkout.session.completed', data: { object: PAID_SESSION } });
}

function post(port: number, event: object): Promise<string> {
  const body = JSON.stringify(event);
  const seconds = Math.floor(Date.now() / 1000);
  const signature = createHmac('sha256', STRIPE_SETTINGS.WEBHOOK_SECRET).update(`${seconds}.${body}`).digest('hex');
  const headers = { 'content-type': 'application/json', 'stripe-signature': `t=${seconds},v1=${signature}` };
  return fetch(`http://127.0.0.1:${port}/webhooks/stripe`, {
    method: 'POST',
    headers,
    body,
    signal: AbortSignal.timeout(30_000),
  }).then(
    ({ status }) => `status ${status}`,
    () => 'no response',
  );
}
