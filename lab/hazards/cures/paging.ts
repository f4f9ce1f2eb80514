/** A page, a sync and a poller read 600 rows whose times are spread in five ways. */
import { beforeCommit, once, untilNone } from './faults.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';

/** The type of the column, and the offset of row `g`. */
const DATA_SETS = {
  'seconds apart': ['timestamptz', "g * interval '3.000137 s'"],
  'batches of 7': ['timestamptz', "(g / 7) * interval '1.000137 s'"],
  'one batch': ['timestamptz', "interval '0'"],
  '211 µs apart': ['timestamptz', "g * interval '211 microseconds'"],
  'batches of 7, in ms': ['timestamptz(3)', "(g / 7) * interval '1.000137 s'"],
} as const;

const NEW_ROW = "INSERT INTO items VALUES (gen_random_uuid(), now() - interval '1 s')";
const TEN_MINUTES = 600_000;

function onEachDataSet(correct: string, read: (context: Context) => Promise<unknown>): Readonly<Record<string, Trial>> {
  const trialOn = (type: string, offset: string): Trial => ({
    correct: [correct],
    async run(context) {
      await context.pool.query(`DROP TABLE IF EXISTS items; CREATE TABLE items (id uuid PRIMARY KEY, created_at ${type});
        INSERT INTO items SELECT md5(g::text)::uuid, '2020-01-01 00:00:00.000401+00'::timestamptz + ${offset} FROM generate_series(0, 599) g`);
      await context.record(String(await read(context)));
    },
  });
  return Object.fromEntries(Object.entries(DATA_SETS).map(([name, [type, offset]]) => [name, trialOn(type, offset)]));
}

const lostRows = ({ select }: Context): Promise<unknown> =>
  select('SELECT count(*) FROM items WHERE id NOT IN (SELECT id FROM item_copies)');
const common = { rule: 'no-wall-clock-ordering', observed: { label: 'Rows', read: lostRows } };

export const paging: Readonly<Record<string, CureScenario>> = {
  'paged-list': {
    ...common,
    flawed: ['time', 'dateAndId', 'bothBounds', 'inclusive'],
    advised: ['newestFirst', 'oldestFirst'],
    trials: onEachDataSet('all', ({ a }) => a.call([])),
  },
  'paged-sync': {
    ...common,
    flawed: ['noMargin', 'marginOnEveryPage'],
    advised: ['advised'],
    // The rows of the first ten seconds committed after the last sync.
    trials: onEachDataSet('all', ({ a }) => a.call(['2020-01-01 00:00:10+00'])),
  },
  watermark: {
    ...common,
    flawed: ['end', 'endWithMargin', 'start'],
    advised: ['advised'],
    prepare: ({ pool }) =>
      pool.query(`DROP TABLE IF EXISTS items, item_copies, sync_state; CREATE TABLE items (id uuid, created_at timestamptz);
        CREATE TABLE item_copies (id uuid PRIMARY KEY); CREATE TABLE sync_state AS SELECT 'epoch'::timestamptz AS last_synced_at`),
    trials: {
      ...onEachDataSet('0', (context) => context.a.call([]).then(() => lostRows(context))),
      'late commit': once('0', async (context) => {
        await beforeCommit(context, NEW_ROW, () => context.a.call([]));
        await context.a.call([]);
      }),
      'a row during ten minutes of work': once('0', async (context) => {
        const { a, select } = context;
        const run = a.begin([], 1, /INSERT/);
        await run.paused;
        await select("INSERT INTO items VALUES (gen_random_uuid(), now() + interval '1 minute')");
        await a.shiftClock(TEN_MINUTES);
        await run.finish();
        await untilNone(context, "sync_state WHERE last_synced_at = 'epoch'");
        // The next process has the true time again.
        await a.kill();
        await a.call([]);
      }),
    },
  },
};
