/** What must hold before a timeout is added. An edit with an unmet precondition is applied only by `fix --unsafe`. */
import type { Advice, Category, LibraryFacts, Precondition } from './schema.ts';

const UNKNOWN_OUTCOME = 'retry with the same idempotency key, or look up the outcome, before compensating';

/** The warning for each unmet precondition, as messages, suggestions and `fix` show it. */
export const preconditionWarnings: Readonly<Record<Precondition, string>> = {
  'no-pooler': 'PgBouncer by default refuses server timeouts in the options, and every query fails; behind it, set them with ALTER ROLE',
  'no-idle-transaction': 'the idle limit rolls back a transaction that awaits a slow call',
  'no-idle-connection': 'a socket timeout may also close a healthy idle connection',
  'small-payloads': 'this library transfers bodies of any size, and a timeout can cut a healthy upload, download or stream',
  'timeout-signal': 'the Node.js, @types/node or TypeScript version of this package may lack AbortSignal.timeout',
  'no-transaction': 'if another file runs transactions on this pool, half of one that timed out can be committed',
  'no-upload': 'a timeout can cut a healthy upload',
  'no-download': 'a timeout can cut a healthy download',
  'no-stream': 'a timeout can cut a healthy stream',
  'no-long-poll': 'a timeout can cut a long poll',
  'no-remote-job': 'the call may wait for a job of unknown length, which a timeout would cut',
  'no-repeated-write': `a write that timed out may still complete, and is sent again; ${UNKNOWN_OUTCOME}`,
  'no-created-id': `a write that timed out may still complete, losing the id of what it created; ${UNKNOWN_OUTCOME}`,
  'no-keyless-write': `a write that timed out may still complete; ${UNKNOWN_OUTCOME}`,
  'no-keyless-payment': `a payment that timed out may still complete, so raise the duration above the provider's own limit; ${UNKNOWN_OUTCOME}`,
  'no-compensation': `a write that timed out may still complete, while its failure may trigger another write; ${UNKNOWN_OUTCOME}`,
  'known-requests': `this client's requests are unresolved, and a write that timed out may still complete; ${UNKNOWN_OUTCOME}`,
  'proven-form': 'this form of the edit has not been run against the library; check that the timeout fires',
  'handled-error': 'a timeout adds an error that may end the process or be lost; first handle it, here or in every caller',
  'no-stored-promise': 'the promise is stored, so one timeout may fail later calls too; clear it when it fails',
  'no-error-filter': 'a handler selects errors by type; check that it covers the timeout error (from a signal, a TimeoutError)',
  'known-error-path': 'the timeout error could not be followed to a handler; check that it has one',
  'no-blocking-command': 'a timeout can cut a blocking command or subscription',
  'no-long-statement': 'a timeout can cut a migration, a bulk statement or a wait for a lock',
};

const OF_REQUESTS: readonly Precondition[] = [
  'no-upload',
  'no-download',
  'no-stream',
  'no-long-poll',
  'no-remote-job',
  'no-repeated-write',
  'no-created-id',
  'no-keyless-write',
  'no-compensation',
  'known-requests',
];

/** Other categories have `OF_REQUESTS`. */
const BY_CATEGORY: Readonly<Partial<Record<Category, readonly Precondition[]>>> = {
  database: ['no-long-statement', 'no-stream'],
  cache: ['no-blocking-command'],
  queue: ['no-blocking-command'],
  broker: ['no-blocking-command'],
};

/** Options that carry a precondition into the advice of every library that names them. */
const BY_OPTION: Readonly<Record<string, Precondition>> = {
  idle_in_transaction_session_timeout: 'no-idle-transaction',
  statement_timeout: 'no-pooler',
  statementTimeout: 'no-pooler',
};

/** The preconditions of a library's advice, most serious first. */
export function preconditionsOf({ category }: LibraryFacts, { fix, suggest }: Advice): readonly Precondition[] {
  const ofOptions = Object.entries(BY_OPTION)
    .filter(([option]) => fix.includes(option))
    .map(([, precondition]) => precondition);
  if (suggest === undefined) return ofOptions;
  const ofValue: readonly Precondition[] = suggest.value === 'abort-signal' ? ['timeout-signal'] : [];
  const all = [...ofOptions, ...(suggest.requires ?? []), ...(BY_CATEGORY[category] ?? OF_REQUESTS), ...ofValue];
  const exemptsStreams = suggest.value === 'call-options';
  return exemptsStreams ? all.filter((precondition) => precondition !== 'no-stream' && precondition !== 'no-long-poll') : all;
}

/** Packages that run migrations on the application's own database client. */
export const inProcessMigrators: readonly string[] = ['umzug'];

/** Versions in which `AbortSignal.timeout`, or its declaration, may be missing. */
export const withoutTimeoutSignal = {
  node: '<16.14.0 || >=17.0.0-0 <17.3.0',
  packages: { '@types/node': '<16.18.0 || >=17.0.0-0 <18.7.19', typescript: '<4.9.0' },
} as const;
