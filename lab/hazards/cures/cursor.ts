/** Six readers copy a feed in pages of two. */
import { beforeCommit, crash, once, overlap, untilNone } from './faults.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';

const insert = (...seconds: readonly number[]): string =>
  `INSERT INTO changes (created_at) VALUES ${seconds.map((second) => `(to_timestamp(${second}))`).join(', ')}`;

/** An unrelated transaction, such as autovacuum's, delays the reader of transaction ids. That is no loss, so wait for it. */
const settle = (context: Context): Promise<void> => untilNone(context, 'changes WHERE tx >= pg_snapshot_xmin(pg_current_snapshot())');

async function read(context: Context): Promise<void> {
  await settle(context);
  await context.a.call([]);
}

const lateCommit = (seconds: number): Trial =>
  once('0', async (context) => {
    await beforeCommit(context, insert(1000 - seconds), async () => {
      await context.select(insert(1000));
      await context.a.call([]);
    });
    await read(context);
  });

/** The reader runs after each statement. */
const writes = (...statements: readonly string[]): Trial =>
  once('0', async (context) => {
    for (const statement of statements) {
      await context.select(statement);
      await read(context);
    }
  });

export const cursor: CureScenario = {
  rule: 'no-wall-clock-ordering',
  flawed: ['time', 'timeAndId', 'serialId', 'timeAndIdWithMargin'],
  advised: ['notYetDone', 'transactionId'],
  prepare: (context) => context.select(insert(1, 2, 3)).then(() => settle(context)),
  observed: { label: 'Rows lost', read: ({ select }) => select('SELECT count(*) FROM changes WHERE id NOT IN (SELECT id FROM copies)') },
  trials: {
    'equal times': writes(insert(1000, 1000)),
    'commit 10 s late': lateCommit(10),
    'commit 5 min late': lateCommit(300),
    'clock 10 s slow': writes(insert(1000), insert(990)),
    'clock 5 min slow': writes(insert(1000), insert(700)),
    overlap: overlap([], [], '0'),
    crash: crash([], ['0']),
  },
};
