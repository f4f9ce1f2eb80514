export const webhook = (body: string) => `import express from 'express'; import knex from 'knex'; import Stripe from 'stripe';
  const db = knex({ client: 'pg', connection: process.env.DB }), stripe = new Stripe('key');
  async function save(id) { await db('bills').where({ id }).update({ state: 'paid' }); }
  async function saveAndAnswer(id, res) { await save(id); res.end(); }
  async function start(id) { void save(id); }
  async function lock(trx, id) { if ((await trx('holds').where({ id }).forUpdate()).length === 0) throw new Error('gone'); }
  async function find(trx, id) { if ((await trx('holds').where({ id })).length === 0) throw new Error('gone'); }
  express().post('/paid', async (req, res) => {
    const { id, phone, lines } = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret');
    ${body}
  });`;
