/** The five trials of progress. */
import { CONNECTIONS, LEASE_MS, type World } from './world.ts';

/** Asks for a redelivery. Any other error is a fault of the lab, and ends the run. */
export class Refusal extends Error {}

export interface Operation extends World {
  readonly id: string;
  /** The step that may be slow or fail. `renew` stands for a timer that fires several times in each lease. */
  readonly work: (renew?: () => Promise<unknown>) => Promise<void>;
}

/** Handles one delivery. Returning acknowledges it. */
export type Form = (operation: Operation) => Promise<unknown>;

const DELIVERIES = CONNECTIONS + 1;
const AGE_LOCK = "local left = redis.call('PTTL', 'lock') if left > 0 then redis.call('PEXPIRE', 'lock', left - ARGV[1]) end";

/** Delivers the operations at once, and then the refused ones again. */
async function deliver(world: World, form: Form, ids: string[], work: Operation['work'] = () => Promise.resolve()): Promise<void> {
  const waiting = new Set(ids);
  const attempt = async (id: string): Promise<void> => {
    try {
      await form({ ...world, id, work });
      waiting.delete(id);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
  };
  for (let round = 0; round < DELIVERIES; round += 1) await Promise.all([...waiting].map(attempt));
}

async function inTurn(world: World, form: Form, ids: string[]): Promise<void> {
  for (const id of ids) await deliver(world, form, [id]);
}

const idsOf = (length: number): string[] => Array.from({ length }, (_unused, index) => String(index));

export const trials = {
  second: { operations: 2, run: (world, form) => inTurn(world, form, idsOf(2)) },
  slow: {
    operations: 1,
    run: (world, form) =>
      deliver(world, form, idsOf(1), async (renew) => {
        for (let half = 0; half < 3; half += 1) {
          await world.redis('EVAL', AGE_LOCK, 0, LEASE_MS / 2);
          await world.sql(`UPDATE claims SET expires = expires - interval '${LEASE_MS / 2} ms'; DELETE FROM claims WHERE expires < now()`);
          await renew?.();
        }
      }),
  },
  crowd: { operations: CONNECTIONS, run: (world, form) => deliver(world, form, idsOf(CONNECTIONS)) },
  cacheLoss: {
    operations: DELIVERIES + 2,
    run: async (world, form) => {
      await inTurn(world, form, idsOf(DELIVERIES + 1));
      await world.redis('FLUSHALL');
      await deliver(world, form, ['after']);
    },
  },
  redelivery: {
    operations: 1,
    run: (world, form) => {
      let calls = 0;
      return deliver(world, form, idsOf(1), () => ((calls += 1) === 1 ? Promise.reject(new Refusal()) : Promise.resolve()));
    },
  },
} satisfies Record<string, { operations: number; run: (world: World, form: Form) => Promise<void> }>;

export type Trial = keyof typeof trials;
