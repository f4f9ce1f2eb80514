import { expect, it } from 'vitest';
import { findingsOf } from '../../../support/run-case.ts';

const messagesOf = async (path, code, rule) => (await findingsOf(new Map([[path, code]]), { rules: [rule] })).map(({ message }) => message);

it('names a destructured parameter by its property', async () => {
  const code = `export const makeStock = ({ fetch: send }: { fetch: typeof globalThis.fetch }) => (sku) => send('https://stock.acme.dev/' + sku);
    export const stock = makeStock({ fetch });`;
  expect(await messagesOf('stock.ts', code, 'require-timeout')).toEqual([expect.stringMatching(/^`fetch` has no timeout/)]);
});

it("names a handler's file once", async () => {
  const code = `import { Lock } from '@upstash/lock'; import { Redis } from '@upstash/redis'; const redis = Redis.fromEnv();
    export async function POST() {
      const lock = new Lock({ id: 'team', lease: 5000, redis });
      if (!(await lock.acquire())) return;
      const members = await redis.get('members');
      await redis.set('members', [...members, 'new']);
      await lock.release();
    }`;
  expect(await messagesOf('src/route.ts', code, 'require-fencing')).toEqual([expect.stringContaining('in `POST` (src/route.ts:6)')]);
});
