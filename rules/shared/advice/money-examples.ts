/** Sends a finding about money to a whole example. The command prints the installed page, on any machine. */
import type { Note } from '../../../src/link/program-facts.ts';

function example(rule: string, ...headings: readonly string[]): Note & { readonly rule: string; readonly headings: readonly string[] } {
  const under = headings.map((heading) => `"${heading}"`).join(' or ');
  return { rule, headings, tag: 'example', inFix: true, text: `See ${under} in \`fallacies explain ${rule} --full\`.` };
}

const KEYS = 'require-idempotency-key';
const BALANCE = 'Paying out a balance';
const JOB = 'Paying from a job';

export const moneyExamples = {
  payment: example(KEYS, JOB),
  schedule: example(KEYS, JOB, BALANCE),
  route: example(KEYS, 'Paying the sellers of an order', BALANCE),
  credit: example(KEYS, 'Crediting a payment in a webhook'),
  checkout: example(KEYS, 'Crediting a checkout on its success page'),
  refund: example('no-swallowed-remote-error', 'A refund after a lost reply'),
  cancellation: example('no-swallowed-remote-error', 'A failed cancellation'),
};
