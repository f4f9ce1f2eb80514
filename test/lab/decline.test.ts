import { expect, it } from 'vitest';
import { cureScenarios } from '../../lab/hazards/cures/index.ts';
import { readCureResults, sourcesOf } from '../../lab/hazards/cures/results.ts';

const results = readCureResults();
const PAYS = /'\/(?:charges|refunds|payouts)'|transfers\.create|payment_intent\.succeeded/;

it('runs a decline and a retry in each scenario that makes or credits a payment', () => {
  const paying = Object.entries(cureScenarios).filter(([id, { advised }]) => PAYS.test([...sourcesOf(id, advised).values()].join('')));
  expect(paying.map(([id]) => id)).toContain('withdrawal');
  expect(paying.filter(([, { trials }]) => !('decline' in trials)).map(([id]) => id)).toEqual([]);
});

it.each([
  ['withdrawal', 'decline', 'payThenClear', 'newRowOnly', '0, open'],
  ['scheduled-balance', 'decline', 'payThenClear', 'newRowsOnly', '0, open'],
  ['scheduled-balance', 'decline, then more', 'payThenClear', 'newRowsOnly', '80, open'],
  ['webhook-key', 'decline', 'transactionOnly', 'keptKey', 'nothing'],
  ['key-from-job', 'decline', 'checkThenRecord', 'keptKey', 'nothing'],
])('%s, %s: %s pays what is owed, and %s does not', (id, trial, unchanged, halfCured, paid) => {
  const variants = results[id]?.variants ?? {};
  expect(variants[unchanged]?.[trial]).toEqual(cureScenarios[id]?.trials[trial]?.correct);
  expect(variants[halfCured]?.[trial]).toEqual([paid]);
});
