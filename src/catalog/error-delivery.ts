/** Where an error is not delivered as a rejection that someone handles. */

/** Ids of libraries whose requests fail with an `error` event. Their callback gets only the response. */
export const errorEventLibraries: readonly string[] = ['node-http', 'node-http2', 'follow-redirects'];

/** Packages whose requests return a stream, which emits the error unless a callback takes it. */
export const errorEventPackages: readonly string[] = ['request', '@cypress/request'];

/** The framework versions that ignore a handler's promise, and the package that patches them. */
export const ignoredHandlerPromises = { framework: 'express', versions: '<5.0.0-0', patch: 'express-async-errors' } as const;

/** A framework that the lab has seen survive a handler's rejection: the process stays up, and serves the next request or job. */
export interface RejectionCatcher {
  /** The id of a catalog library, or of a server convention (file routes and the like). */
  readonly framework: string;
  /** Absent if it holds for every version that the catalog entry covers. */
  readonly versions?: string;
  /** A package that makes the other versions catch rejections too. */
  readonly patch?: string;
}

export const rejectionCatchers: readonly RejectionCatcher[] = [
  { framework: 'express', versions: '>=5.0.0-0', patch: 'express-async-errors' },
];
