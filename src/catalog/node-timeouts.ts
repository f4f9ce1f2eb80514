/** Timeouts whose effect depends on the version of Node. The figures are from requests to a server that never answers. */

/**
 * A garbage collection can take an `AbortSignal.timeout` that only `AbortSignal.any` refers to. The request hung on Node 20.20.2 and
 * 22.13.0, and ended on 22.22.3, 24.16.0, 25.8.2 and 26.10.0. Node 22.16.0 has the fix, https://github.com/nodejs/node/pull/57867.
 */
export const collectedTimeoutSignal = {
  node: '20 || >=22.0.0 <22.16.0',
  /** A bare `22` installs a release that has the fix, whereas no release of this line has it. */
  neverFixed: '20',
  fix: 'replace `AbortSignal.timeout` with an `AbortController` and a timer, cleared once the body is read',
} as const;

/** undici's dispatchers under the built-in `fetch`. Those of undici 5 to 7 ended the request on Node 20, 22, 24 and 25. */
export const fetchDispatcher = { package: 'undici', setter: 'setGlobalDispatcher', option: 'dispatcher' } as const;

/** Versions of Node whose built-in `fetch` does not work with the dispatchers of some versions of undici. */
export interface DispatcherConflict {
  /** 'ignored' as the global dispatcher, or 'rejected' as an option of the call. */
  readonly effect: 'ignored' | 'rejected';
  readonly node: string;
  readonly undici: string;
  /** Completes "Use …". */
  readonly fix: string;
  /** The requests of undici's own functions hung too, in a process that also used the built-in `fetch`. */
  readonly replacesGlobal?: true;
}

const NEWER_UNDICI = 'upgrade to undici 7.27 or later, and follow its migration guide if that is a major upgrade';

export const dispatcherConflicts: readonly DispatcherConflict[] = [
  // On 26.10.0, undici 5.29.0, 6.29.2, 7.0.0 and 7.26.0 hung. From 7.27.0, `lib/global.js` sets `undici.globalDispatcher.2`.
  { effect: 'ignored', node: '>=26', undici: '<7.27.0', fix: NEWER_UNDICI },
  // On 26.10.0, undici 5.29.0 and 6.29.2 failed with UND_ERR_INVALID_ARG, and 7.0.0 worked.
  { effect: 'rejected', node: '>=26', undici: '<7', fix: NEWER_UNDICI, replacesGlobal: true },
  // undici 8.0.0 and 8.14.1 failed in the same way on 22.22.3, 24.16.0 and 25.8.2, and worked on 26.10.0.
  { effect: 'rejected', node: '<26', undici: '>=8', fix: 'use the `fetch` that undici exports' },
];

/** A library whose calls take a model in `option`. The packages of `scope` create its providers, and accept a `fetch` for them. */
export const fetchProviders = { library: 'ai-sdk', option: 'model', scope: '@ai-sdk/' } as const;
