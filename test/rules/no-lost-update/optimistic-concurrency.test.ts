import { expect, it } from 'vitest';
import { said } from '../../support/rules/advice-text.ts';

it.each([
  ["['balance']", false],
  ["['state']", false],
  ["['nickname']", true],
  ["{ exclude: ['nickname'] }", false],
  ["{ exclude: ['balance', 'state'] }", true],
])('loses an update under optimisticConcurrency %s: %s', async (setting, isLost) => {
  const code = `import mongoose from 'mongoose'; import express from 'express';
    const Wallet = mongoose.model('Wallet', new mongoose.Schema({ balance: Number }, { optimisticConcurrency: ${setting} }));
    express().post('/:id', async ({ params, body }) => {
      const wallet = await Wallet.findById(params.id); wallet.balance = wallet.balance + body.amount; wallet.state = body.state; await wallet.save();
    });`;
  expect((await said({ mongoose: '9.14.2' }, code, 'no-lost-update')) !== '').toBe(isLost);
});
