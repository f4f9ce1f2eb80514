import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

const example = (service: string, name: string): string =>
  readFileSync(new URL(`../../../fixtures/coordination/${service}-leader/${name}.ts`, import.meta.url), 'utf8');

/** The rules of the findings, and the sources of the hotspots. */
async function reported(code: string, rules = ['require-lease-renewal']): Promise<readonly string[]> {
  const root = scratch({ 'package.json': '{ "name": "jobs", "main": "main.ts" }', 'main.ts': code });
  const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules, hotspots: true });
  return [...findings.map(({ rule }) => rule), ...hotspots.map(({ source }) => source)];
}

describe.each(['etcd', 'consul', 'zookeeper'])('a leader on %s', (service) => {
  const advised = example(service, 'advised');

  it('is accepted with a deadline and a fence', async () => {
    expect(await reported(advised, ['require-lease-renewal', 'require-fencing'])).toEqual([]);
  });

  it('is a hotspot if its deadline counts from the reply', async () => {
    expect(await reported(advised.replace('sentAt +', 'performance.now() +'))).toEqual(['leader-deadline']);
  });

  it('is a finding if nothing clears its flag', async () => {
    expect(await reported(example(service, 'flagged'))).toEqual(['require-lease-renewal']);
  });
});

it.each([
  ['the write does not test the token', ' AND fence <= $2', ''],
  ['the token is not a revision', 'leader.create_revision', "'1'"],
])('asks about fencing if %s', async (_name, from, to) => {
  expect(await reported(example('etcd', 'advised').replace(from, to), ['require-fencing'])).toContain('lock-write');
});
