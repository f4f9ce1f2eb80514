/** The calls that end a customer's billing. */
import type { Evidence } from '../schema.ts';

export interface Cancellation {
  /** The end of a callee. */
  readonly call: string;
  /** It cancels only with one of these set to true. */
  readonly flags?: readonly string[];
  /** It ends every subscription of the customer. */
  readonly endsAll?: true;
  /** A failure gives `{ error }`, and no rejection. */
  readonly resolvesWithError?: true;
  readonly evidence: readonly Evidence[];
}

const STRIPE: Evidence = { kind: 'types', version: '23.4.0', says: 'stripe' };
const OLD_STRIPE: Evidence = { kind: 'types', version: '12.18.0', says: 'stripe' };
const POLAR: Evidence = { kind: 'types', version: '0.49.0', says: '@polar-sh/sdk' };
const PADDLE: Evidence = { kind: 'types', version: '3.10.0', says: '@paddle/paddle-node-sdk' };
const RAZORPAY: Evidence = { kind: 'types', version: '2.9.8', says: 'razorpay' };

export const cancellations: readonly Cancellation[] = [
  { call: 'subscriptions.cancel', evidence: [STRIPE, PADDLE, POLAR, RAZORPAY] },
  { call: 'subscriptions.del', evidence: [OLD_STRIPE] },
  { call: 'subscriptions.revoke', evidence: [POLAR] },
  { call: 'subscriptions.update', flags: ['cancel_at_period_end', 'cancelAtPeriodEnd'], evidence: [STRIPE, POLAR] },
  { call: 'customers.del', endsAll: true, evidence: [STRIPE] },
  {
    call: 'cancelSubscription',
    resolvesWithError: true,
    evidence: [{ kind: 'source', version: '4.0.0', file: 'dist/index.js', says: '@lemonsqueezy/lemonsqueezy.js' }],
  },
];
