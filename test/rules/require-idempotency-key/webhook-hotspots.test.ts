import { expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

const verify = `stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret');`;
const increment = 'await db.member.update({ where: { id: req.body.id }, data: { credits: { increment: 5 } } });';
const nested = 'await db.member.update({ where: { id: req.body.id }, data: { orders: { create: { total: 5 } } } });';

it.each([
  ['a verified webhook', '/paid', verify + increment, 1, 0],
  ['a route that is only named like one', '/webhooks/paid', increment, 1, 0],
  ['such a route with a write that moves no value', '/webhooks/paid', nested, 0, 1],
  ['an ordinary route', '/paid', increment, 0, 0],
  ['a nested insert', '/paid', verify + nested, 0, 1],
])('judges %s', async (_name, path, body, findings, hotspots) => {
  const root = scratch({
    'src/app.ts': `import { PrismaClient } from '@prisma/client'; import express from 'express'; import Stripe from 'stripe';
      const db = new PrismaClient(), stripe = new Stripe('key');
      express().post('${path}', async (req, res) => { ${body} res.end(); });`,
  });
  const analysis = await analyse({ root, contexts: ['server'], rules: ['require-idempotency-key'], hotspots: true });
  expect([analysis.findings.length, analysis.hotspots?.length]).toEqual([findings, hotspots]);
});
