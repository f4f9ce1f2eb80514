/** Five chats get ten questions, each stored with its answer, and are read back. */
import type { CureScenario, Trial } from './scenario.ts';

const withIndexOn = (columns: string): Trial => ({
  correct: ['in order'],
  async run({ pool, a, record }) {
    await pool.query(`DROP TABLE IF EXISTS turns, messages;
      CREATE TABLE messages (id uuid DEFAULT gen_random_uuid(), seq bigserial, chat_id text, role text, body text, created_at timestamptz);
      CREATE INDEX ON messages (${columns}); CREATE TABLE turns (LIKE messages INCLUDING ALL)`);
    const chats: unknown[] = [];
    for (const chat of 'abcde') chats.push(await a.call([chat]));
    await record(chats.every((bodies) => bodies === 'q5,a5,q6,a6,q7,a7,q8,a8,q9,a9') ? 'in order' : 'out of order');
  },
});

export const tiedMessages: CureScenario = {
  rule: 'no-wall-clock-ordering',
  flawed: ['time', 'randomId', 'oppositeDirections', 'copyWithNewTimes'],
  advised: ['newestFirst', 'oldestFirst', 'millisecondApart', 'copyWithOwnTimes'],
  observed: { label: 'The newest ten', read: ({ select }) => select('SELECT count(*) FROM messages') },
  trials: { 'index on the chat': withIndexOn('chat_id'), 'index on chat and time': withIndexOn('chat_id, created_at DESC') },
};
