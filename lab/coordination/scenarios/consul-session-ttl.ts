import { eventually } from '../eventually.ts';
import { request } from '../request.ts';
import type { Scenario } from '../scenario.ts';

/** Consul ends a session after up to twice its TTL of 30 s, and then withholds its locks for 15 s. */
const TAKEOVER_MS = 90_000;

export const consulSessionTtl: Scenario = {
  server: 'consul',
  rule: 'require-lock-ttl',
  observed: { label: "B's sweep" },
  correct: 'done',
  run: async ({ port, start, record, note }) => {
    const [a, b] = await Promise.all([start(), start()]);
    record('Nobody holds the lock', String(await b.call('sweep')));

    // The body of the reply that grants the lock is `true`.
    await a.send({ kind: 'stall-on-response', containing: '\r\n\r\ntrue' });
    await a.send({ kind: 'begin', name: 'sweep', args: [] });
    if (!(await eventually(30_000, () => isLocked(port)))) throw new Error('A did not take the lock');
    a.close();
    const killedAt = performance.now();
    record('A takes the lock and is killed', String(await b.call('sweep')));

    const hasSwept = await eventually(TAKEOVER_MS, async () => (await b.call('sweep')) === 'done');
    note(`${hasSwept ? 'free' : 'still locked'} after ${Math.round((performance.now() - killedAt) / 1000)} s`);
    record('B keeps trying for up to 90 s', hasSwept ? 'done' : 'skipped');
  },
};

async function isLocked(port: number): Promise<boolean> {
  const [entry] = (await request(port, 'GET', '/v1/kv/locks/sweep')) as { Session?: string }[];
  return entry?.Session !== undefined;
}
