/** Slow, failing and numerous remote calls. */
import type { Cure } from './cure.ts';

export const callCures = {
  timeout: {
    fix: "Give each call a timeout shorter than its caller's.",
    condition: 'The limit exceeds the slowest healthy call. A request that timed out may still take effect.',
  },
  nestedTimeouts: {
    fix: 'Unless this is a write that must finish, pass the outer deadline in, and stop the call and its retries when it ends. If healthy calls need longer, raise the outer limit.',
    condition: 'Healthy calls still fit the inner limit.',
  },
  passDeadline: {
    fix: "Pass the caller's deadline on.",
    variants: {
      option: 'Unless this is a write that must finish, pass `{code}` in the options, and keep any timeout.',
      argument: 'Unless this is a write that must finish, pass `{given}` as an argument of `{callee}`.',
      time: "Set the call's deadline from `{given}`.",
      instant: 'Limit the call to the time left until `{given}`, with a fixed timeout as the default.',
    },
    condition: 'The work may stop when its caller gives up.',
  },
  backoff: {
    fix: 'Add capped exponential backoff with jitter.',
    variants: {
      addedJitter: 'On each attempt, multiply the delay by `1 + Math.random() / 2`.',
      missing: 'Wait before every retry, with capped exponential backoff and jitter.',
      fixed: 'Double the delay after each failure, up to a cap, and add jitter.',
      random: "Double the delay's range after each failure, up to a cap.",
      seconds: 'Multiply the delay by 1000, and add capped exponential backoff with jitter.',
      row: 'Store a due time that backs off to minutes, and poll only rows that are due.',
      job: 'Enqueue it with a jittered delay that backs off to minutes.',
      reconnect: 'Add capped exponential backoff, which makes unlimited reconnects safe. Reset the delay once it has connected.',
    },
    condition: 'Every retry path waits, and never less than a Retry-After header demands.',
    variantProofs: { fixed: { lab: 'faults', ids: ['backoff'] }, addedJitter: { lab: 'faults', ids: ['added-jitter'] } },
  },
  retryLimit: {
    fix: 'Limit the number of attempts.',
    variants: {
      rethrow: 'Limit the attempts to the longest wait that the caller can afford, and handle the last error there.',
      lock: 'Give up after waiting longer than the slowest holder needs, and handle that failure.',
    },
    condition: 'The call is safe to repeat, and the caller handles the last error.',
  },
  singleRetryLayer: {
    fix: 'Keep one retry for each kind of error. Before removing a layer, check that the other retries the same errors for as long, obeys Retry-After, and is safe to repeat, with the same idempotency key.',
    condition:
      'The default retries of libraries count as a layer. The layer that remains retries every failure that should be retried, and for long enough.',
  },
  transientRetries: {
    fix: 'Retry only network errors, timeouts, 429, 5xx and throttling errors.',
    variants: {
      status: 'Retry only network errors, timeouts, {statuses} and 5xx.',
      noStatus: 'Retry only temporary errors, such as timeouts and lost connections.',
      smtp: "Retry only if `error.responseCode < 500 || error.syscall === 'connect'`.",
    },
    condition:
      'The call is safe to repeat, because a request with no response may have succeeded. AWS may report throttling as 400, and GitHub as 403.',
    proof: { scenarios: ['retry-conditions'] },
  },
  breaker: {
    fix: 'Put the call behind a circuit breaker.',
    variants: {
      failures: 'Let failures reach the breaker, with the retry and timeout inside it.',
      filter: 'Use a synchronous filter that excludes only expected errors, such as 4xx.',
      rethrow: 'Rethrow the error, and apply the fallback outside the breaker.',
      status: 'Throw inside the action if `response.status` is 500 or more.',
      threshold: 'Use a lower error threshold, such as 50%.',
      reset: 'Use a finite reset time, such as 30000 ms.',
      timeout: 'Give the call a timeout, inside the breaker and any retry.',
      order: 'Move the retry inside the breaker.',
    },
    condition: 'Calls to one dependency share the breaker, and their failures reach it.',
  },
  sharedInstance: {
    fix: 'Create it once, at module level, and share it between calls.',
    variants: {
      pool: 'Create one `Pool` at module level. Check out a connection for each transaction, and return it in `finally`, with no session state left.',
      anyKind: "Create it once and share it; for SQL connections, share a pool. Listen for a client's 'error' event, and let it reconnect.",
      policy: 'Share one client and one retry helper.',
    },
    condition:
      'The platform lets requests share it, and it survives a dropped connection. A single connection cannot be shared during a transaction or a Redis WATCH.',
  },
  errorListener: {
    fix: "Add a listener that logs and does not throw: `.on('error', (error) => console.error(error.message))`.",
    variants: {
      lendingPool:
        "Give the pool an `'error'` listener that logs, and each client that it lends one too: `.on('connect', (client) => client.on('error', (error) => console.error(error.message)))`.",
      release: 'First make sure that every borrower calls `release()` in `finally`, or the pool runs out of clients.',
      drizzle:
        'Drizzle never releases a client whose `begin` fails, so the listeners alone can leave the pool empty. For each transaction, borrow a client with `connect()`, await `drizzle(client, options).transaction(…)` with your Drizzle options, and call `release()` in `finally`.',
      subscription: 'A client kept for `LISTEN` must be replaced after an error, and listen again.',
      sessionLock: 'A session lock ends with its connection, so the listener must also stop the work that the lock guards, or exit.',
      nodeRedis:
        'While it reconnects, `connect()` waits instead of failing. If the service must work without Redis, set `disableOfflineQueue: true`, call `connect().catch(console.error)` without waiting for it, and handle failed commands.',
      offlineQueue:
        'While it reconnects, commands wait. If the service must work without Redis, set `{setting}`, and handle failed commands.',
      givesUp: 'Let `{strategy}` reconnect without limit; or exit when it gives up, if a supervisor restarts the process.',
      neverReconnects:
        "Log each `'error'`, and let the first connect fail as it does now. Reconnect with backoff, only on `'{event}'` or a failed reconnect, and never once you are shutting down: closing it yourself can emit that event too. Keep a single timer for that, or one drop opens several clients. At shutdown, clear it, and catch any error from closing a client that has dropped. Use the new client only once it has connected; then subscribe again, and reset the delay. Or exit, if a supervisor restarts the process.",
      preferPool:
        "If no query needs this one session, as a transaction or `LISTEN` does, use a pool, and test it at the start with a query instead of `connect()`. A pool of pg needs `.on('error', (error) => console.error(error.message))`. Otherwise do as follows.",
      recovery:
        "Connect with `{ recovery: { initialMaxRetries: 0, setup: async (connection) => { … } } }`, and log each `'error'` and `'connect-failed'`. Open lasting channels and consumers in `setup`, on the `connection` that it is given, or they stay closed after a reconnect. That limit needs amqplib 2.2, and keeps a failed start from hanging in silence. Raise it if the start should wait for the broker.",
    },
    condition:
      'The client reconnects without limit, and the listener is added with `on`, not `once`. Calls that run during the outage may still fail. A pg pool that replaces a single client needs its own listeners.',
    variantProofs: {
      fix: { lab: 'restarts', ids: ['postgres', 'redis'] },
      lendingPool: { lab: 'restarts', ids: ['postgres', 'failover'] },
      release: { lab: 'restarts', ids: ['postgres'] },
      drizzle: { lab: 'restarts', ids: ['postgres', 'failover'] },
      subscription: { lab: 'restarts', ids: ['postgres'] },
      sessionLock: { lab: 'restarts', ids: ['postgres', 'failover'] },
      offlineQueue: { lab: 'restarts', ids: ['optional-redis'] },
      nodeRedis: { lab: 'restarts', ids: ['redis', 'optional-redis'] },
      givesUp: { lab: 'restarts', ids: ['redis', 'optional-redis'] },
      neverReconnects: { lab: 'restarts', ids: ['postgres', 'mysql', 'rabbitmq'] },
      preferPool: { lab: 'restarts', ids: ['postgres', 'mysql'] },
      recovery: { lab: 'restarts', ids: ['rabbitmq'] },
    },
  },
  propagateError: {
    fix: 'Accept only the error that you expect, and rethrow the others to a caller that handles them. Logging is enough only if nothing is written or deleted on the result.',
    variants: {
      log: "Accept only the error that you expect, and rethrow the others to a caller that handles them. Logging is enough only if nothing is written or deleted on the result. Log the error's message and code, and those of its cause. The whole error may hold the request's credentials.",
      stderr: "Write the error's message to `process.stderr`, since the logger may call this code again.",
    },
    condition:
      'Nothing is rethrown from an unawaited promise, a timer or an async Express 4 route, where it ends the process. A forgot-password route answers alike for every address, and a log transport does not call its own logger.',
    proof: { scenarios: ['expected-error'] },
  },
  responseCheck: {
    fix: 'Check the status before reading the body.',
    variants: { property: "Check the result's `{advice}` first, and handle a failure." },
    condition: 'The check is inside any retry or breaker.',
    proof: { scenarios: ['response-check'] },
  },
  boundedConcurrency: {
    fix: 'Limit the concurrency (p-limit, p-map with concurrency and stopOnError: false).',
    variants: {
      limiter: 'Give this list its own `pLimit(10)` limiter from the p-limit package. Nested lists that share one can hang.',
      loop: 'If order does not matter, run the calls with bounded concurrency.',
      mapped: 'Replace the loop with `pMap` from p-map, and set its `concurrency`.',
      batch:
        'Split the elements into batches, and send one {request} for each batch: read by a list of ids, and write in bulk. One bad element can then fail its batch.',
    },
    condition: 'The order of the calls does not matter. Chunks, and p-map by default, skip the remaining items after a failure.',
    variantProofs: { batch: { lab: 'hazards', ids: ['batched-queries'] } },
  },
  boundedRead: {
    fix: 'Read the result in pages, with a limit and a cursor.',
    variants: { body: 'Set it to the largest size that you expect.' },
    condition: 'The parts are not all kept in memory.',
  },
  event: {
    fix: 'Replace one of the calls with an event.',
    condition: 'The caller needs no immediate answer.',
  },
} satisfies Record<string, Cure>;
