/** The timeouts in connection URLs, for the entries that pass a URL on to a PostgreSQL driver. */
import type { UrlTimeouts } from '../schema.ts';
import { source } from './api.ts';

const statementTimeout = { name: 'statement_timeout', unit: 'ms', coverage: 'attempt' } as const;
export const postgresSession = { parameter: 'options', setting: 'statement_timeout', variable: 'PGOPTIONS' } as const;

export const pgUrl: UrlTimeouts = {
  schemes: ['postgres', 'postgresql'],
  parameters: [statementTimeout, { name: 'query_timeout', unit: 'ms', coverage: 'attempt' }],
  session: postgresSession,
  evidence: source('8.23.1', 'lib/connection-parameters.js', 'pg merges the parsed URL over its options'),
};

/** What holds for both pg and Postgres.js. */
export const serverSettingsUrl: UrlTimeouts = {
  ...pgUrl,
  parameters: [statementTimeout],
  evidence: [...pgUrl.evidence, ...source('4.3.0', 'src/index.js', 'Postgres.js sends unknown parameters as session settings')],
};

/** Parameters that are named like a timeout and do not bound a query. */
export const otherUrlTimeouts: ReadonlySet<string> = new Set([
  'connect_timeout',
  'connectionTimeoutMillis',
  'pool_timeout',
  'idle_timeout',
  'idle_in_transaction_session_timeout',
  'lock_timeout',
]);
