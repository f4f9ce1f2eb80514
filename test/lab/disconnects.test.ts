import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Disconnect } from '../../lab/disconnects/run.ts';
import { clientsNeedingListener } from '../../src/catalog/index.ts';

const stored = readFileSync(new URL('../../lab/disconnects/results/clients.json', import.meta.url), 'utf8');
const { outcomes } = JSON.parse(stored) as { outcomes: Disconnect[] };

it.each(outcomes)('$name $version $creator is listed only if it ended the process', ({ library, creator, endsWith }) => {
  expect(endsWith).toEqual(clientsNeedingListener[library]?.includes(creator) ? ['none', 'throwing'] : ['throwing']);
});

it('lists no client that the lab did not run', () => {
  const listed = Object.entries(clientsNeedingListener).flatMap(([library, creators = []]) => creators.map((one) => `${library} ${one}`));
  expect(outcomes.map(({ library, creator }) => `${library} ${creator}`)).toEqual(expect.arrayContaining(listed));
});
