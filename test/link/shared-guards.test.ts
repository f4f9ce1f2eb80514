import { expect, it, onTestFinished, vi } from 'vitest';
import { sharedGuards } from '../../bench/scale/shared-functions.ts';
import { TRANSACTION_HANDLE } from '../../src/link/heuristics/transactions.ts';
import { runCase } from '../support/run-case.ts';

it('tests a guard of a shared function once for all paths and transactions', async () => {
  // Testing a guard takes no query step, so the matches against its name are counted.
  const test = vi.spyOn(TRANSACTION_HANDLE, 'test');
  onTestFinished(() => {
    test.mockRestore();
  });
  await runCase({ rule: 'no-remote-call-in-transaction', files: new Map([['main.ts', sharedGuards(5, 4)]]), marks: [] });
  expect(test.mock.calls.filter(([name]) => name.includes('forbids0'))).toHaveLength(1);
});
