import type { ServiceModel } from './model.ts';

/** The name for the code that no service reaches. */
export const OTHER_CODE = '(other code)';

/** What that name selects where there is no such code. Commands and stored entries may use it all the same. */
export const NO_OTHER_CODE: ServiceModel = {
  name: OTHER_CODE,
  kind: 'unassigned',
  language: 'javascript',
  analysed: true,
  directory: '',
  declaredAt: [],
  files: new Set(),
  workloads: [],
  hosts: [],
  functions: [],
  image: undefined,
  environment: { variables: [], complete: false },
  calls: [],
  entries: [],
  probes: [],
  publishes: [],
  consumers: [],
  workers: [],
  listens: [],
  servers: [],
  unfollowedRoutes: [],
  namesHealthPath: false,
  namesBreaker: false,
  shutdowns: [],
};
