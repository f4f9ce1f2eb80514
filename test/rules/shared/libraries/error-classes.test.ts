import { describe, expect, it } from 'vitest';
import { findings, STRIPE, PG } from '../../../support/rules/versioned-findings.ts';

describe('rethrowing one class of error', () => {
  it.each([
    ['StripeError', '', 0],
    ['StripeCardError', '', 1],
    ['StripeError', "await pool.query('INSERT INTO payers VALUES (1)');", 1],
  ])('%s, around Stripe and "%s", swallows %i', async (name, more, count) => {
    const code = `${STRIPE} ${PG} const pool = new Pool();
      export async function enrol(name) {
        try { await stripe.customers.create({ name }); ${more} }
        catch (error) { if (error instanceof Stripe.errors.${name}) throw error; }
      }`;
    expect(await findings('no-swallowed-remote-error', { stripe: '16.12.0' }, code)).toHaveLength(count);
  });

  it.each([
    ['StripeError', 0],
    ['StripeCardError', 1],
  ])('%s in a job loses %i', async (name, count) => {
    const code = `${STRIPE} import { Worker } from 'bullmq';
      new Worker('payers', async (job) => {
        try { await stripe.customers.create({ name: job.data.name }); }
        catch (error) { console.error(error); if (error instanceof Stripe.errors.${name}) throw error; }
      });`;
    expect(await findings('no-early-ack', {}, code)).toHaveLength(count);
  });
});
