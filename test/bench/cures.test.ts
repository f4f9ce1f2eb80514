import { describe, expect, it } from 'vitest';
import { cells, judgeCure } from '../../bench/cures/cells.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { sample } from '../support/sample.ts';

/** Every store in which the cure is written. */
const everywhere = (id: string): readonly string[] => cells.filter(({ cure }) => cure.id === id).map(({ store }) => store.id);

/** For each cure, the stores in which it is right but reported, or wrong but not reported. `npm run cures` prints them. */
const FALLS_SHORT: Readonly<Record<string, readonly string[]>> = {
  'token-compared': ['firestore'],
  'token-compared-by-row-id': ['mongoose'],
  'version-compared': ['firestore'],
  'version-option': ['mikro-orm'],
  'built-update-compared': ['dynamodb'],
  'row-lease-alone': ['firestore'],
  'fence-outside-transaction': ['firestore'],
  'release-tests-nothing': ['firestore'],
  'release-tests-later-epochs': ['firestore'],
  'lease-below-timeouts': ['kysely', 'drizzle'],
  'id-new-in-each-attempt': ['mikro-orm', 'firestore'],
  'row-key-new-in-each-attempt': ['supabase', 'mikro-orm', 'firestore', 'redis'],
  'id-upserted': ['firestore', 'redis'],
  'transaction-alone': ['firestore', 'redis'],
  // Hotspots: Supabase commits the claim before the payment, and MikroORM's claim is not proved to stop a duplicate.
  'event-recorded-once': ['supabase', 'mikro-orm'],
  'event-upserted': ['firestore', 'redis'],
  'sender-looked-up': ['firestore'],
  'sender-stamped': ['firestore', 'redis'],
  'writes-in-one-callback': ['firestore'],
  // Hotspots: MikroORM's claim, as above.
  'confirmed-id-recorded-once': ['mikro-orm'],
  'confirmed-id-same-in-webhook': ['mikro-orm'],
  // A success route is judged only for an addition, and the direction of a change in Redis is not read.
  'confirmed-no-guard': ['redis'],
  'confirmed-id-recorded-after': ['redis'],
  'confirmed-id-commits-first': ['redis'],
  // The ids and keys of two routes are not compared. MikroORM gets the hotspot on its claim.
  'confirmed-id-other-in-webhook': everywhere('confirmed-id-other-in-webhook').filter((store) => store !== 'mikro-orm'),
  'payout-key-for-each-route': everywhere('payout-key-for-each-route'),
  'event-stored': ['redis'],
  // Hotspots: the operands of Supabase's `.or(text)` and TypeORM's `Or(…)` are not read.
  'event-time-null-or-earlier': ['supabase', 'typeorm'],
  'event-time-only-stored': ['redis'],
  'event-time-inverted': ['firestore', 'redis'],
  'event-time-against-own-clock': ['firestore', 'redis'],
  'passed-time-only-stored': ['redis'],
  'queued-time-only-stored': ['redis'],
  'status-untested': ['redis'],
};

const listed = Object.entries(FALLS_SHORT).flatMap(([cure, stores]) => stores.map((store) => `${cure}/${store}`));

describe('the matrix of cures', () => {
  it('lists only cells that exist', () => {
    expect(cells.map(({ id }) => id)).toEqual(expect.arrayContaining(listed));
  });

  it('gives a right cure other code than any wrong one of its rule', () => {
    const codeOf = (isRight: boolean): readonly string[] =>
      cells.filter(({ cure }) => cure.isRight === isRight).map(({ cure, files }) => [cure.rule, ...files.values()].join());
    const wrong = new Set(codeOf(false));
    expect(codeOf(true).filter((code) => wrong.has(code))).toEqual([]);
  });

  it("fails a cure that clears its own rule and adds another's finding", async () => {
    const results = cells
      .filter(({ id }) => id === 'fetch-before-lock/pg')
      .map((cell) => judgeCure(analyse, { ...cell, cure: { ...cell.cure, rule: 'no-stale-event-write', isRight: true } }));
    expect(await Promise.all(results)).toMatchObject([
      { outcome: 'holds', added: ['no-remote-call-in-transaction/waits'], fallsShort: true },
    ]);
  });

  const chosen = sample(cells, ({ id, cure, store }) =>
    listed.includes(id) ? id : [cure.id, `${store.id} ${cure.rule} ${String(cure.isRight)}`],
  );

  it.each(chosen)('$id falls short only if it is listed', async (cell) => {
    const { outcome, added, fallsShort } = await judgeCure(analyse, cell);
    const advice = fallsShort ? `its outcome is "${outcome}"` : 'it passes now, so remove it from FALLS_SHORT';
    expect(added).toEqual([]);
    expect(fallsShort, `${cell.id}: ${advice}`).toBe(listed.includes(cell.id));
  });
});
