/** Names in advice that a package need not have. */
import satisfies from 'semver/functions/satisfies.js';

/** By entry: a range of versions, and the names. */
const EXCUSED: Readonly<Record<string, readonly (readonly [versions: string, ...names: string[]])[]>> = {
  // It passes its options to Node's `request`.
  'follow-redirects': [['*', 'signal']],
  // A property of Node's response.
  'http-proxy': [['*', 'complete']],
  'http-proxy-middleware': [['*', 'complete']],
  // An option of the retry plugin, and a parameter of the throttling plugin's handler. Only their users get that advice.
  octokit: [['*', 'retries', 'retryCount']],
  // An option of the package `request`, which its user installs.
  'retry-request': [['<7', 'timeout']],
  // An option of pg, which is advised for the driver adapter.
  prisma: [['*', 'statement_timeout']],
  bullmq: [
    // Version 6 passes it to ioredis as before, but leaves the installation of ioredis to its user.
    ['>=6', 'commandTimeout'],
    // Options of pg, which are advised only for the PostgreSQL backend.
    ['*', 'statement_timeout', 'query_timeout', 'connectionTimeoutMillis'],
  ],
  // The advice is for `fetch` and `RetryAgent`, which these versions do not have.
  undici: [
    ['<1', 'signal'],
    ['<5', 'maxRetries'],
  ],
  // The advice is for code that sets `retry`, which these versions do not read.
  'got-9': [['<9', 'retry.retries']],
  // Effect 3 has no module `effect/http`.
  'effect-http': [['<4', 'Schedule.min']],
  // It was published without its code.
  'exponential-backoff': [['1.2.0', 'numOfAttempts', 'jitter']],
};

export function isExcused(entry: string, version: string, advised: string): boolean {
  return EXCUSED[entry]?.some(([versions, ...names]) => satisfies(version, versions) && names.includes(advised)) === true;
}
