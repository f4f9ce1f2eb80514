import { LAB, leftToFetch, library, msAtBoth, noIdempotencyKey, type Entry } from '../library.ts';
import { withFirstVersion } from '../shared/first-version.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client', options: 'any', retry: 'plugin' } as const;
// Each page is requested with the method, URL and headers alone, so the call's own `request` options are lost.
const pages = { ...call, effect: 'read', options: [] } as const;
const local = { kind: 'local' } as const;
const retrying = { is: 'value', returns: 'Retrying', inherits: true } as const;
const construct = { is: 'client', returns: 'octokit', options: [0], deadline: 'client', retry: 'plugin' } as const;
const withRetries = { ...construct, retry: 'withPlugin' } as const;
/** Before these versions, requests go through node-fetch. A package that is only installed may be another's. */
const byVersion = <Made extends typeof construct | typeof withRetries>(made: Made, deadline: 'nodeFetch' | 'retriedNodeFetch') => [
  ...([['@octokit/rest', 19], ['octokit', 2], ['@octokit/action', 4], ['@octokit/core', 4]] as const).map(([name, major]) => (
    { ...made, when: { package: name, versions: `<${major}`, imported: true }, deadline } as const
  )),
  made,
];
const ofNodeFetch = [{ kind: 'source', version: '5.6.3', file: '@octokit/request/dist-node/index.js', says: 'passes all of request to request.fetch or node-fetch, which takes the timeout and has no default' }] as const;
const nodeFetch = {
  byDefault: { kind: 'none', says: 'the node-fetch underneath has no default timeout', evidence: ofNodeFetch },
  options: [
    { path: 'request.signal', at: 'both', form: 'abort-signal', coverage: 'call', evidence: ofNodeFetch },
    { path: 'request.fetch', at: 'both', form: 'function', coverage: 'call', evidence: ofNodeFetch },
    { path: 'request.timeout', ...msAtBoth, coverage: 'attempt', off: [0], evidence: ofNodeFetch },
  ],
  fix: 'set `request: { timeout: 5000 }` in the options of the client',
} as const;
const ofApp = [{ kind: 'source', version: '16.1.5', file: '@octokit/app/dist-src/index.js', says: 'makes its clients of the class in Octokit, else of the plain one, without options for requests' }] as const;

/** plugin-retry repeats a request after a TimeoutError, but not after an AbortError. */
export const timedRequest = 'request: { fetch: async (url, init) => { try { const response = await fetch(url, { ...init, signal: init.signal ?? AbortSignal.timeout(5000) }); await response.clone().arrayBuffer(); return response; } catch (error) { throw error instanceof DOMException ? new DOMException(error.message, "AbortError") : error; } } }';
const clientFix = `set \`${timedRequest}\` in the options of the client`;
/** These versions use the global `fetch` where there is one, and else node-fetch. */
const onEitherFetch = (name: string, versions: string) => ({
  when: { package: name, versions, imported: true },
  fix: clientFix,
  notes: [{ tag: 'no global fetch', inFix: true, text: 'If this runs on Node.js 16 or older, which has no global `fetch`, set `request.timeout` instead.' }],
}) as const;

export default library({
  id: 'octokit',
  title: 'octokit',
  packages: ['@octokit/core', '@octokit/rest', '@octokit/action', '@octokit/app', '@octokit/plugin-retry'],
  category: 'vendor',
  throttlesWith: 403,
  checked: '7.0.8',
  exports: { Octokit: 'Octokit', App: 'App', retry: 'retryPlugin' },
  kinds: {
    Octokit: {
      construct: byVersion(construct, 'nodeFetch'),
      members: {
        plugin: [{ ...retrying, when: { argument: { kind: 'retryPlugin' } } }, { is: 'value', returns: 'Octokit', inherits: true }],
        defaults: { is: 'value', returns: 'Octokit', options: [0], inherits: true },
      },
    },
    Retrying: { construct: byVersion(withRetries, 'retriedNodeFetch'), members: { plugin: retrying, defaults: { ...retrying, options: [0] } } },
    retryPlugin: {},
    App: { construct: { is: 'client', returns: 'app', options: [0], deadline: 'app' } },
    app: { members: { octokit: { kind: 'octokit' }, getInstallationOctokit: { is: 'value', returns: 'octokit' } } },
    octokit: {
      deep: true,
      members: {
        request: { ...call, effect: { method: 0 } },
        graphql: { ...call, effect: 'unknown' },
        paginate: { ...pages, most: 'all' },
        iterator: pages,
        search: { kind: 'search' },
        hook: local,
        log: local,
        endpoint: local,
        '*': call,
      },
      notMembers: ['auth', 'defaults'],
    },
    // Its methods are named after what they find: `search.issuesAndPullRequests`.
    search: { members: { '*': { ...call, effect: 'read' } } },
    local: {},
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    app: withFirstVersion({ package: '@octokit/app', option: 'Octokit', version: '10.0.0', lastWithout: '4.3.0', file: '@octokit/app/src/index.ts' }, {
      byDefault: { ...leftToFetch, evidence: ofApp },
      options: [{ path: 'Octokit', at: 'client', form: 'function', coverage: 'call', evidence: ofApp }],
      fix: `set \`Octokit: Octokit.defaults({ ${timedRequest.replace('5000', '10000')} })\` in the options`,
      attempts: 1,
    }),
    client: withFirstVersion({ package: '@octokit/request', option: 'request.fetch', version: '2.4.0', file: '@octokit/request/lib/request.js' }, {
      byDefault: leftToFetch,
      options: [
        { path: 'request.signal', at: 'both', form: 'abort-signal', coverage: 'call', evidence: [LAB] },
        {
          path: 'request.fetch',
          at: 'both',
          form: 'function',
          coverage: 'call',
          evidence: [{ kind: 'source', version: '10.0.0', file: '@octokit/request/dist-src/fetch-wrapper.js', says: 'request.fetch takes the place of the global one' }],
        },
        {
          path: 'request.timeout',
          ...msAtBoth,
          coverage: 'attempt',
          versions: { package: '@octokit/request', range: '<6.1' },
          off: [0],
          evidence: [{ kind: 'source', version: '6.0.2', file: '@octokit/request/dist-node/index.js', says: 'passes all of request to node-fetch, which takes the timeout; 6.1.0 prefers the global fetch' }],
        },
        // A lock file often has several versions of @octokit/request, but these two always install one from 8 on.
        ...([{ package: '@octokit/request', range: '>=8' }, { package: '@octokit/rest', range: '>=20', onlyIfCertain: true }, { package: 'octokit', range: '>=3', onlyIfCertain: true }] as const).map((versions) => ({
          path: 'request.timeout',
          ...msAtBoth,
          coverage: 'call',
          ineffective: 'octokit passes only the signal to fetch',
          versions,
          evidence: [
            LAB,
            { kind: 'source', version: '8.4.1', file: '@octokit/request/dist-src/fetch-wrapper.js', says: 'only request.signal and request.redirect are passed on' },
          ],
        } as const)),
      ],
      fix: clientFix,
      variants: [onEitherFetch('@octokit/rest', '19.x'), onEitherFetch('octokit', '2.x')],
      attempts: 1,
    }),
    nodeFetch,
    retriedNodeFetch: { ...nodeFetch, notes: [{ tag: 'retried write', inFix: true, text: 'The retry plugin sends a timed-out write again, so pass `request: { retries: 0 }` in any call that writes.' }] },
  },
  retries: {
    plugin: {
      asked: 'option',
      form: 'operation',
      attempts: { paths: ['retry.retries', 'request.retries'], counts: 'retries', byDefault: 0 },
      delay: { byDefault: 'growing', baseMs: 1000, base: 'retry.retryAfterBaseValue' },
      jitter: { byDefault: false },
      evidence: [LAB],
    },
    withPlugin: {
      asked: 'option',
      form: 'operation',
      attempts: { paths: ['retry.retries'], counts: 'retries', byDefault: 3 },
      delay: { byDefault: 'growing', baseMs: 1000, base: 'retry.retryAfterBaseValue' },
      jitter: { byDefault: false },
      unless: { path: 'retry.enabled', equals: false },
      defaultIn: { present: '>=3' },
      evidence: [
        LAB,
        { kind: 'source', version: '@octokit/plugin-retry 3.0.9', file: 'dist-src/index.js', says: '3 retries; the same in 6.0.0' },
      ],
    },
    throttle: {
      asked: 'option',
      form: 'operation',
      attempts: { paths: [], counts: 'retries', byDefault: 'endless' },
      delay: { byDefault: 'server' },
      jitter: { byDefault: false },
      predicate: '',
      write: { limit: "Return `retryCount < 3`, where `retryCount` is the handler's fourth parameter." },
      evidence: [
        LAB,
        { kind: 'source', version: '11.0.5', file: '@octokit/plugin-throttling/dist-src/index.js', says: 'while the handler returns true, it waits as the response directs and retries; it passes the count to the handler but sets no limit' },
      ],
    },
  },
  idempotency: noIdempotencyKey,
  notes: [
    'plugin-retry repeats any method three times, POST too, without jitter.',
    'A signal that fires while the body is read resolves with status 200, as if the response had come.',
    'paginate and paginate.iterator ignore the request options of their call, a signal included.',
    'A JSON body that is cut off resolves with data "" and status 200.',
    'The advised fetch calls arrayBuffer, or a timeout during the body would give empty data and paginate would omit the page. That call holds a streamed download in memory.',
    'The advised fetch throws an AbortError, which keeps plugin-retry from repeating a slow write.',
  ],
} as const satisfies Entry);
