/** Timeouts whose effect depends on the version of Node. The figures are from requests to a server that never answers. */

/**
 * A garbage collection can take an `AbortSignal.timeout` that only `AbortSignal.any` refers to. The request hung on Node 20.20.2 and
 * 22.13.0, and ended on 22.22.3, 24.16.0, 25.8.2 and 26.10.0. Node 22.16.0 has the fix, https://github.com/nodejs/node/pull/57867.
 */
export const collectedTimeoutSignal = {
  node: '20 || >=22.0.0 <22.16.0',
  /** A bare `22` installs a release that has the fix, whereas no release of this line has it. */
  neverFixed: '20',
} as const;

/** undici's dispatchers under the built-in `fetch`. Those of undici 5 to 7 ended the request on Node 20, 22, 24 and 25. */
export const fetchDispatcher = {
  package: 'undici',
  setter: 'setGlobalDispatcher',
  option: 'dispatcher',
  /** Measured on 26.10.0. */
  node: '>=26',
  /** As the global dispatcher, 5.29.0, 6.29.2, 7.0.0 and 7.26.0 hung. From 7.27.0, `lib/global.js` sets `undici.globalDispatcher.2`. */
  ignored: '<7.27.0',
  /** As an option of the call, 5.29.0 and 6.29.2 failed with UND_ERR_INVALID_ARG, and 7.0.0 worked. */
  rejected: '<7',
} as const;
