/** Where an error is not delivered as a rejection that someone handles. */

/** Ids of libraries whose requests fail with an `error` event. Their callback gets only the response. */
export const errorEventLibraries: readonly string[] = ['node-http', 'node-http2', 'follow-redirects'];

/** Packages whose requests return a stream, which emits the error unless a callback takes it. */
export const errorEventPackages: readonly string[] = ['request', '@cypress/request'];

/** The framework versions that ignore a handler's promise, and the package that patches them. */
export const ignoredHandlerPromises = { framework: 'express', versions: '<5.0.0-0', patch: 'express-async-errors' } as const;
