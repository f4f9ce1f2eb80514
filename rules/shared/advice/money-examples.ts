/** Sends a finding about money to a whole example. The command prints the installed page, on any machine. */
import type { Note } from '../../../src/link/program-facts.ts';

function example(rule: string, ...headings: readonly string[]): Note & { readonly rule: string; readonly headings: readonly string[] } {
  const under = headings.map((heading) => `"${heading}"`).join(' or ');
  return { rule, headings, tag: 'example', inFix: true, text: `See ${under} in \`fallacies explain ${rule} --full\`.` };
}

const KEYS = 'require-idempotency-key';
const BALANCE = 'A balance that is paid out more than once';
const JOB = 'A job with a stored row for each payment';

export const moneyExamples = {
  payment: example(KEYS, JOB),
  schedule: example(KEYS, JOB, BALANCE),
  route: example(KEYS, 'An order that pays each seller once', BALANCE),
  credit: example(KEYS, 'A webhook that credits each payment once'),
  checkout: example(KEYS, 'A success route that credits each checkout once'),
  refund: example('no-swallowed-remote-error', 'A refund after a lost reply'),
  cancellation: example('no-swallowed-remote-error', 'A failed cancellation'),
};
