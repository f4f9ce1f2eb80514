/** Ways to take a lease. Whoever gets it posts one run, and keeps the lease. */
import { once, overlap } from './faults.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';

const HOUR_MS = 3_600_000;

const RUNS: Pick<CureScenario, 'advised' | 'observed'> = {
  advised: ['advised'],
  observed: { label: 'Runs', read: ({ provider }) => [...provider.accepted.values()].join(', ') || 'none' },
};

const oneWins = (task: string): Trial => overlap([task], [task], 'run');
const refused = (task: string): Trial => once('none', ({ a }) => a.call([task]));

const clockAhead = once('none', async ({ a }) => {
  await a.shiftClock(2 * HOUR_MS);
  await a.call(['held']);
  await a.shiftClock(-2 * HOUR_MS);
});

async function prepareDocuments({ mongodb }: Context): Promise<void> {
  const db = mongodb.db();
  const later = new Date(Date.now() + HOUR_MS);
  const expiries = { expired: new Date(0), held: later, number: later.getTime(), text: later.toISOString() };
  await db.command({ createIndexes: 'leases', indexes: [{ key: { task: 1 }, name: 'task', unique: true }] });
  await db.collection('leases').deleteMany();
  await db.command({ insert: 'leases', documents: Object.entries(expiries).map(([task, expiresAt]) => ({ task, expiresAt })) });
}

export const leases: Readonly<Record<string, CureScenario>> = {
  'lease-mongodb': {
    ...RUNS,
    rule: 'no-wall-clock-lease',
    flawed: ['localClock', 'comparedInCode', 'withoutConversion'],
    prepare: prepareDocuments,
    trials: {
      overlap: oneWins('expired'),
      'no lease yet': refused('missing'),
      'clock ahead': clockAhead,
      'held, as a number': refused('number'),
      'held, as text': refused('text'),
    },
  },
  'lease-mongodb-upsert': {
    ...RUNS,
    rule: 'no-wall-clock-lease',
    flawed: ['localClock', 'exprInUpsert', 'neverCreated', 'mongoose9WithoutOption'],
    advised: ['advised', 'onMongoose8', 'onMongoose9'],
    prepare: prepareDocuments,
    trials: { overlap: oneWins('expired'), 'no lease yet': oneWins('missing'), 'clock ahead': clockAhead },
  },
  'upsert-lock': {
    ...RUNS,
    rule: 'require-fencing',
    flawed: ['overwritesHolder', 'setIfAbsent'],
    // A key on the request would hide a second holder.
    remaining: ['unfenced'],
    prepare: ({ pool }) =>
      pool.query(`
        CREATE TABLE IF NOT EXISTS locks (task text PRIMARY KEY, holder text, expires_at timestamptz);
        DELETE FROM locks;
        INSERT INTO locks VALUES ('expired', 'dead', 'epoch'), ('held', 'alive', 'infinity')`),
    trials: { overlap: oneWins('missing'), 'dead holder': oneWins('expired'), held: refused('held') },
  },
  'two-step-lock': { ...RUNS, rule: 'require-fencing', flawed: ['checkThenSet'], trials: { overlap: oneWins('missing') } },
  'timeout-under-lock': {
    rule: 'no-lease-shorter-than-work',
    flawed: ['eachBelowTtl'],
    advised: ['advised'],
    observed: { label: 'Lock after the work', read: ({ a }) => a.call([]) },
    trials: { 'silent peer': { correct: ['held'], run: ({ record }) => record() } },
  },
};
