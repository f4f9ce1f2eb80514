/** How responses are read, and what limits their size. */
import type { ApiCalls } from './schema/api.ts';
import { REDIS, ZOOKEEPER } from './shared/api.ts';

/** Complements `failureIn`, which marks the calls that resolve on 4xx and 5xx. */
export const responses = {
  bodyMembers: new Set(['json', 'text', 'arrayBuffer', 'blob', 'buffer', 'bytes', 'formData', 'body', 'data']),
  /** Options and client members that can turn an error status into a rejection. */
  rejectingOptions: ['throwOnError', 'validateStatus'],
  /** By package: the option that stops it from rejecting an error status, and the members that then tell the status. */
  resolvingOptions: [
    { packages: ['axios'], option: 'validateStatus', failureIn: ['status'] },
    { packages: ['got'], option: 'throwHttpErrors', failureIn: ['statusCode', 'ok'] },
    { packages: ['ky'], option: 'throwHttpErrors', failureIn: ['ok', 'status'] },
  ],
  /** SDKs that resolve with `{ data, error }` report every failure in this member. */
  errorMember: 'error',
  hookOptions: ['hooks'],
  middleware: ['use', 'interceptors'],
  /** Options that limit the size of a response body. */
  sizeOptions: new Set(['maxContentLength', 'maxResponseSize']),
  streamOption: { name: 'responseType', value: 'stream' },
};

export interface KeyScan extends ApiCalls {
  /** The option that makes the call a scan. */
  readonly requires?: string;
  /** It visits every key, whatever pattern it is given. */
  readonly ignoresPrefix?: true;
  readonly advice: string;
}

/** Reads of a whole key space. */
export const keyScans: readonly KeyScan[] = [
  { packages: REDIS, methods: ['keys'], ignoresPrefix: true, advice: 'Iterate over the keys with `SCAN` instead' },
  { packages: ['etcd3'], methods: ['getAll'], advice: 'Read one page at a time with `limit()`' },
  { packages: ['consul'], methods: ['keys'], advice: 'Read only the keys under a narrow prefix' },
  { packages: ['consul'], methods: ['get'], requires: 'recurse', advice: 'Read only the keys under a narrow prefix' },
  { packages: ZOOKEEPER, methods: ['listSubTreeBFS'], advice: 'Read only the nodes under a narrow path' },
];
