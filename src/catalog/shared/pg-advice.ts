/**
 * Advice for every client built on pg. `query_timeout` alone leaves the statement running, so the ROLLBACK queued behind
 * it times out too and the next borrower commits half a transaction. `statement_timeout` alone misses a silent server.
 */
import { SERVER_MARGIN_MS } from '../advice.ts';
import { preconditionNotes } from '../preconditions.ts';
import type { Advice, Condition, Note, Suggestion } from '../schema.ts';
import { timerRace } from './timer-race.ts';

/** The options of pg, as a message shows them. */
export const pgTimeouts = 'statement_timeout: 5000, query_timeout: 6000, connectionTimeoutMillis: 5000';

/** The edit that sets `pgTimeouts` under a path prefix, such as `extra.`. */
export function suggestPgTimeouts(prefix = ''): Suggestion {
  return {
    option: `${prefix}statement_timeout`,
    value: 'ms',
    together: [
      { option: `${prefix}query_timeout`, plusMs: SERVER_MARGIN_MS },
      { option: `${prefix}connectionTimeoutMillis`, plusMs: 0 },
    ],
  };
}

/** pg's pool has one option for connecting and for waiting in its queue. */
export const poolWaitNote: Note = {
  tag: 'pool wait',
  inFix: true,
  text: '`connectionTimeoutMillis` also limits the wait for a free connection, so set it above your longest burst.',
};

/** A single client of pg, like postgres.js, starts the timer of a query when it joins the queue. */
export const clientQueueNote: Note = {
  tag: 'client queue',
  inFix: true,
  text: '`query_timeout` includes the wait behind earlier queries, so set it above your longest burst.',
};

export const silentServerNote: Note = {
  tag: 'silent server',
  text: 'These limits do not end a wait on a server that has stopped answering. `query_timeout` would, but it leaves a dead connection or an open transaction in the pool.',
};

const migrationsNote: Note = { tag: 'migrations', inFix: true, text: 'Run migrations without the statement limit, or a slow one fails.' };

/** Never commits half a transaction, but does not detect a silent server. */
export const serverTimeouts = 'statement_timeout: 5000, connectionTimeoutMillis: 5000';

/** Words the advice for pg's options, given as code. */
type Wording = (options: string) => string;

/** For a pool that cannot be made to discard a connection after `query_timeout`. Without a path prefix, there is no edit. */
export function serverAdvice(word: Wording, prefix?: string): Advice {
  const advice = { fix: word(serverTimeouts), notes: [migrationsNote, silentServerNote] };
  if (prefix === undefined) return advice;
  const together = [{ option: `${prefix}connectionTimeoutMillis`, plusMs: 0 }];
  return { ...advice, suggest: { option: `${prefix}statement_timeout`, value: 'ms', argument: 0, together } };
}

/** For a library that borrows from pg's own pool, and releases a client whose query timed out. */
export function pooledOrmAdvice(word: Wording, prefix?: string): Advice {
  return { ...serverAdvice(word, prefix), notes: [poolWaitNote, migrationsNote, silentServerNote] };
}

/** The ORM releases the clients, so the code cannot make `query_timeout` safe. */
export const poolBehindOrm: Advice = pooledOrmAdvice((options) => `set \`${options}\` in the options`, '');

const silentDatabaseNote: Note = {
  tag: 'silent database',
  text: 'To detect a silent server, add a longer `query_timeout`, but only if every failure on a borrowed client ends in `client.release(true)`.',
};

const silentSessionNote: Note = {
  tag: 'silent session',
  text: 'To detect a silent server, add a longer `query_timeout`, but only if every failed transaction ends in `client.end()`, and later work gets a new client.',
};

/** Where transactions are neither found nor ruled out. */
export const poolFix = `set \`${pgTimeouts}\` in the options, and end failed transactions with \`client.release(true)\``;
const clientFix = `set \`${pgTimeouts}\` in the options, end failed transactions with \`client.end()\`, and give later work a new client`;

/** A pool's advice for a lone `Client`, which waits for no pool and has no `release`. */
export function forLoneClient(advice: Advice): Advice {
  const notes = (advice.notes ?? []).flatMap((note) => {
    if (note === poolWaitNote) return advice.fix.includes('query_timeout') ? [clientQueueNote] : [];
    if (note === preconditionNotes['no-transaction']) return [];
    return note === silentDatabaseNote ? silentSessionNote : note;
  });
  return { ...advice, fix: advice.fix === poolFix ? clientFix : advice.fix, notes };
}

/** For a bare pool that runs transactions: `query_timeout` is safe only with a change to the code that releases clients. */
export const poolWithTransactions: Advice = {
  ...poolBehindOrm,
  notes: [poolWaitNote, silentDatabaseNote],
};

/** Both timers run in the client, so a pooler sees no startup parameter. The server does not cancel the statement. */
export const clientTimeouts = 'query_timeout: 5000, connectionTimeoutMillis: 5000';

/** The edit that sets `clientTimeouts` under a path prefix. */
export function suggestClientTimeouts(prefix = ''): Suggestion {
  return { option: `${prefix}query_timeout`, value: 'ms', together: [{ option: `${prefix}connectionTimeoutMillis`, plusMs: 0 }] };
}

/** Without a transaction, a timed-out query leaves nothing for the next borrower to commit. */
export const poolWithoutTransactions: Advice = {
  fix: `set \`${clientTimeouts}\` in the options`,
  notes: [poolWaitNote, preconditionNotes['no-transaction']],
  suggest: { ...suggestClientTimeouts(), argument: 0, requires: ['no-transaction'] },
};

/** There is no edit, because the options do harm until the code that releases clients has changed. */
export const poolThatLends = {
  by: 'connect',
  fix: `set \`${clientTimeouts}\` in the options, and release a borrowed client with \`client.release(true)\` after a failed query`,
  notes: [
    { tag: 'borrowed client', inFix: true, text: 'After a timeout, a plain `release()` returns the dead connection to the pool.' },
    poolWaitNote,
  ],
} as const;

/** `pg.defaults` applies to every client of pg in the process, whichever library creates it. */
export const pgDefaults = { library: 'pg', kind: 'defaults', deadline: 'query' } as const;

/** Where the code does not show an ORM's dialect, the installed driver does. */
export const onlyMysqlDriver: Condition = {
  installed: ['mysql', 'mysql2', 'mariadb', '@mikro-orm/mysql', '@mikro-orm/mariadb'],
  without: ['pg', '@mikro-orm/postgresql'],
};

/** Replaces the options of pg, which MySQL's drivers do not have. */
export const mysqlVariant = { when: onlyMysqlDriver, ...timerRace('no timeout option is known for this database') };
