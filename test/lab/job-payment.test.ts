import { expect, it } from 'vitest';
import { jobPayment, PAYOUT_GUARDS } from '../../lab/hazards/cures/job-payment.ts';
import { sourcesOf } from '../../lab/hazards/cures/results.ts';
import { rulePageWithGuide } from '../../src/cli/rule-page.ts';
import { runCase } from '../support/run-case.ts';

const FILE = 'cures/job-payment.ts';
const sources = sourcesOf('job-payment', jobPayment.advised);
const [setup, ...functions] = (sources.get(FILE) ?? '').split('export async function ');
const form = rulePageWithGuide(jobPayment.rule).split('### Paying from a job')[1]?.split('\n##')[0] ?? '';

/** The body of a variant, under the page's schedule. */
function scheduled(variant: string): string {
  const body = functions.find((text) => text.startsWith(`${variant}()`))?.slice(variant.length + 2) ?? '';
  return `cron.schedule('0 * * * *', async () => ${body.trim()}, { noOverlap: true });\n`;
}

it('shows the jobs and the constraints that the lab runs', () => {
  expect(form.match(/^cron\.schedule.*?(?=^```)/gms)).toEqual(['payThenMark', 'payOnce'].map(scheduled));
  for (const guard of PAYOUT_GUARDS) expect(form).toContain(guard);
});

it.each([
  ['payThenMark', ['unattended']],
  ['payOnce', []],
])('gives %s under a schedule the findings %j', async (variant, expected) => {
  const files = new Map(sources).set(FILE, `import cron from 'node-cron';\n${setup}${scheduled(variant)}`);
  const { findings } = await runCase({ rule: jobPayment.rule, files, marks: [] });
  expect(findings.map(({ messageId }) => messageId)).toEqual(expected);
});
