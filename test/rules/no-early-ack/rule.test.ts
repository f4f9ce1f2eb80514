import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readCases } from '../../support/cases.ts';
import { runCase } from '../../support/run-case.ts';

const cases = readCases(fileURLToPath(new URL('../../../fixtures/rules', import.meta.url)));

it('no-early-ack shows the response of a webhook only where it precedes the work', async () => {
  const results = await Promise.all(cases.filter(({ name }) => name.includes('webhook-responses')).map((fixture) => runCase(fixture)));
  const findings = results.flatMap((result) => result.findings).filter(({ rule }) => rule === 'no-early-ack');
  findings.sort((a, b) => a.location.start.offset - b.location.start.offset);
  const work = { message: 'the event is handled here' };
  expect(findings.at(0)).toMatchObject({ messageId: 'webhook', related: [work] });
  expect(findings.at(-1)).toMatchObject({ messageId: 'webhookBeforeWork', related: [{ message: 'the response is sent here' }, work] });
});
