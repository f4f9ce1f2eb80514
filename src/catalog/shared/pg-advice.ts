/**
 * Advice for every client built on pg. `query_timeout` alone leaves the statement running, so the ROLLBACK queued behind
 * it times out too and the next borrower commits half a transaction. `statement_timeout` alone misses a silent server.
 */
import { SERVER_MARGIN_MS } from '../advice.ts';
import { preconditionNotes } from '../preconditions.ts';
import type { Advice, Condition, Suggestion } from '../schema.ts';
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

/**
 * For libraries that return a connection to the pool although its ROLLBACK timed out in a network stall. The server has
 * then ended the transaction. They must handle the `error` event that follows, which a bare pool does not.
 */
export const ormTimeouts = `${pgTimeouts}, idle_in_transaction_session_timeout: 5000`;

/** The edit that sets `ormTimeouts` under a path prefix. */
export function suggestOrmTimeouts(prefix = ''): Suggestion {
  const { together = [], ...timeout } = suggestPgTimeouts(prefix);
  return { ...timeout, together: [...together, { option: `${prefix}idle_in_transaction_session_timeout`, plusMs: 0 }] };
}

/** Never commits half a transaction, but does not detect a silent server. */
export const serverTimeouts = 'statement_timeout: 5000, connectionTimeoutMillis: 5000';

/** For a bare pool that runs transactions: `query_timeout` is safe only with a change to the code that releases clients. */
export const poolWithTransactions: Advice = {
  fix: `set \`${serverTimeouts}\` in the options`,
  notes: [
    {
      tag: 'silent database',
      text: 'To detect a silent server, add a longer `query_timeout`, but only if failed transactions end in `client.release(true)`.',
    },
  ],
  suggest: { option: 'statement_timeout', value: 'ms', argument: 0, together: [{ option: 'connectionTimeoutMillis', plusMs: 0 }] },
};

/** The ORM releases the clients, so the code cannot make `query_timeout` safe. */
export const poolBehindOrm: Advice = {
  ...poolWithTransactions,
  notes: [
    {
      tag: 'silent server',
      text: 'A silent server is still not detected; `query_timeout` would, but can leave a failed transaction open.',
    },
  ],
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
  notes: [preconditionNotes['no-transaction']],
  suggest: { ...suggestClientTimeouts(), argument: 0, requires: ['no-transaction'] },
};

/** `pg.defaults` applies to every client of pg in the process, whichever library creates it. */
export const pgDefaults = { library: 'pg', kind: 'defaults', deadline: 'query' } as const;

/** Where the code does not show an ORM's dialect, the installed driver does. */
export const onlyMysqlDriver: Condition = {
  installed: ['mysql', 'mysql2', 'mariadb', '@mikro-orm/mysql', '@mikro-orm/mariadb'],
  without: ['pg', '@mikro-orm/postgresql'],
};

/** Replaces the options of pg, which MySQL's drivers do not have. */
export const mysqlVariant = { when: onlyMysqlDriver, ...timerRace('the known timeouts are for other databases') };
