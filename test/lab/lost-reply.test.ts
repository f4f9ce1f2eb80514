import { expect, it } from 'vitest';
import { lostReply, refundedBy, WITHDRAWAL_GUARDS } from '../../lab/hazards/cures/lost-reply.ts';
import { sourcesOf } from '../../lab/hazards/cures/results.ts';
import { rulePage } from '../../src/cli/rule-page.ts';
import { blocks } from '../support/page.ts';
import { findingsOf, runCase } from '../support/run-case.ts';

const page = rulePage(lostReply.rule);
const [wrong = '', right = ''] = blocks(page, 'What is reported');
const sources = sourcesOf('lost-reply', [refundedBy('on-any-error'), ...lostReply.advised]);

/** Without the clients, whose addresses differ in the lab. */
const functionsOf = (text = ''): string => text.slice(text.indexOf('export async function'));

it('shows the code and the constraints that the lab runs', () => {
  expect(functionsOf(right)).toBe(functionsOf(sources.get('refunds/on-decline.ts')));
  expect(sources.get('refunds/on-any-error.ts')).toContain(functionsOf(wrong));
  expect(sources.get('cures/clients/stripe.ts')).toContain(/STRIPE_KEY, \{(.+)/.exec(right)?.[1]);
  for (const guard of WITHDRAWAL_GUARDS) expect(page).toContain(guard);
});

it('reports the refund of the Wrong example', async () => {
  const { findings } = await runCase({ rule: lostReply.rule, files: new Map([['service.ts', wrong]]), marks: [] });
  expect(findings.map(({ messageId }) => messageId)).toEqual(['refunded']);
});

it('has no finding in the Right example under any rule', async () => {
  expect(await findingsOf(new Map([['service.ts', right]]), { preset: 'all' })).toEqual([]);
});
