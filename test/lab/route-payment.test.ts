import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { confirmedPayment } from '../../lab/hazards/cures/confirmed-payment.ts';
import { formatTable, readCureResults, sourcesOf } from '../../lab/hazards/cures/results.ts';
import { KEY_COLUMN, routePayment, withdrawal } from '../../lab/hazards/cures/route-payment.ts';
import { PINNED } from '../../lab/hazards/examples.ts';
import { rulePageWithGuide } from '../../src/cli/rule-page.ts';
import { findingsOf } from '../support/run-case.ts';

const results = readCureResults();
const readme = readFileSync(new URL('../../lab/hazards/README.md', import.meta.url), 'utf8');
const formUnder = (heading: string) => rulePageWithGuide(routePayment.rule).split(`### ${heading}\n`)[1]?.split('\n##')[0] ?? '';

/** The lab's files, with only this variant's route, under the page's path. */
function programOf(id: string, variant: string) {
  const file = `cures/${id}.ts`;
  const files = new Map(sourcesOf(id, [variant]));
  const [setup = '', ...routes] = (files.get(file) ?? '').split(/^(?=export const )/m);
  const route = routes.find((text) => text.startsWith(`export const ${variant} `)) ?? '';
  files.set(file, setup + route.replace('PATHS', "'/orders/:id/release'"));
  files.set('package.json', JSON.stringify({ name: 'wallets', scripts: { start: `node ${file}` }, dependencies: PINNED }));
  return { files, body: route.split('\n').slice(2).join('\n').trimEnd() };
}

describe.each([
  { id: 'route-payment', heading: 'Paying the sellers of an order', wrong: 'statusTest', right: 'keyForEachShare' },
  { id: 'withdrawal', heading: 'Paying out a balance', wrong: 'payThenClear', right: 'rowForEachWithdrawal' },
])('$heading', ({ id, heading, wrong, right }) => {
  it('shows the routes and the column that the lab runs', () => {
    const shown = [...formUnder(heading).matchAll(/^app\.post[^\n]*\n(.*?)\n```/gms)].map(([, body]) => body);
    expect(shown).toEqual([wrong, right].map((variant) => programOf(id, variant).body));
    expect(formUnder(heading)).toContain(KEY_COLUMN);
  });

  it('passes every default rule only once it is cured', async () => {
    const reported = async (variant: string) =>
      (await findingsOf(programOf(id, variant).files, { preset: 'recommended' })).map(({ messageId }) => messageId);
    expect(await reported(wrong)).toContain('paidByRoute');
    expect(await reported(right)).toEqual([]);
  });
});

it('shows the id that credits a subscription', () => {
  expect(formUnder('Crediting a checkout on its success page')).toContain("ON CONFLICT DO NOTHING', [session.id]");
});

describe.each([
  { id: 'route-payment', scenario: routePayment, unchanged: 'statusTest', dropping: 'keyFromOrder', left: '70' },
  { id: 'withdrawal', scenario: withdrawal, unchanged: 'payThenClear', dropping: 'keyFromWallet', left: '100' },
  { id: 'confirmed-payment', scenario: confirmedPayment, unchanged: 'noGuard', dropping: 'samePaymentId', left: '150' },
])('$id', ({ id, scenario, unchanged, dropping, left }) => {
  const variants = results[id]?.variants ?? {};

  it(`loses the second operation under ${dropping}, although the unchanged program does not`, () => {
    expect(variants[dropping]?.['second operation']).toEqual([left]);
    expect(variants[unchanged]?.['second operation']).toEqual(scenario.trials['second operation']?.correct);
  });

  it('has its measured table in the README', () => {
    expect(readme).toContain(formatTable(scenario, variants));
  });
});
