import { expect, it } from 'vitest';
import { payments, SCHEMA, webhookOf } from '../../lab/hazards/cures/payments.ts';
import { readCureResults, sourcesOf } from '../../lab/hazards/cures/results.ts';
import { PINNED } from '../../lab/hazards/examples.ts';
import { findingsOf, runCase } from '../support/run-case.ts';

const rule = 'require-idempotency-key';
const results = readCureResults();

function outcomesOf(name: string) {
  return Object.keys(payments)
    .map((id) => results[id]?.variants[webhookOf(name)])
    .find(Boolean);
}

/** The program that the lab ran, as a service of its own. */
function filesOf(name: string): ReadonlyMap<string, string> {
  const files = new Map(sourcesOf('payments', [webhookOf(name)]));
  if (name.startsWith('postgres')) files.set('migrations/schema.sql', SCHEMA);
  return files.set(
    'package.json',
    JSON.stringify({ name: 'wallets', scripts: { start: `node payments/${name}.ts` }, dependencies: PINNED }),
  );
}

it.each(['postgres-lookup', 'postgres-lookup-in-transaction', 'mongodb-lookup'])('reports %s, which credits twice', async (name) => {
  expect(outcomesOf(name)).toMatchObject({ repeat: ['150'], overlap: ['150', '200'] });
  const findings = await findingsOf(filesOf(name), { rules: [rule] });
  expect(findings.map(({ message }) => message)).toContainEqual(expect.stringContaining('both pass'));
});

it.each(['postgres-separate-claim', 'mongodb-separate-claim'])('reports the mark of %s, which loses the event', async (name) => {
  expect(outcomesOf(name)).toMatchObject({ overlap: ['150'], 'failed credit': ['100'] });
  const { findings, hotspots } = await runCase({ rule: 'no-early-ack', files: filesOf(name), marks: [] }, true);
  expect(findings.map(({ messageId }) => messageId)).toEqual(['markedFirst']);
  expect(hotspots.map((hotspot) => hotspot.rule)).not.toContain(rule);
});

it.each(['postgres-claim', 'postgres-function', 'mongodb-claim'])('does not report %s, which credits once', async (name) => {
  expect(outcomesOf(name)).toEqual({
    repeat: ['150'],
    decline: ['150'],
    overlap: ['150'],
    'failed credit': ['150'],
    crash: ['150'],
    'second operation': ['200'],
  });
  expect(await findingsOf(filesOf(name), { rules: [rule] })).toEqual([]);
});
