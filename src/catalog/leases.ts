/** How the Leases of Kubernetes are written. */
import type { Evidence } from './schema.ts';

export interface LeaseWriteFacts {
  readonly methods: readonly string[];
  /** The position of the body in 0.x. From 1.0 on, it is `body` of the first argument. */
  readonly body: number;
  /** What the server does if the Lease exists and the body has no `resourceVersion`. Absent for a creation. */
  readonly withoutVersion?: 'rejects' | 'overwrites';
  readonly evidence: readonly Evidence[];
}

const signatures: readonly Evidence[] = [
  { kind: 'types', version: '0.22.3', says: 'the body follows the namespace' },
  { kind: 'types', version: '1.4.0', says: 'the first argument holds all parameters' },
];

/** The methods of @kubernetes/client-node that write a Lease. Their names are unmistakable, so the client need not be resolved. */
export const kubernetesLeaseWrites: readonly LeaseWriteFacts[] = [
  { methods: ['createNamespacedLease', 'createNamespacedLeaseWithHttpInfo'], body: 1, evidence: signatures },
  {
    methods: ['replaceNamespacedLease', 'replaceNamespacedLeaseWithHttpInfo'],
    body: 2,
    withoutVersion: 'rejects',
    evidence: [
      ...signatures,
      {
        kind: 'documented',
        address: 'https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/coordination/lease/strategy.go',
        says: 'a Lease allows creation on update, and no unconditional update',
      },
    ],
  },
  { methods: ['patchNamespacedLease', 'patchNamespacedLeaseWithHttpInfo'], body: 2, withoutVersion: 'overwrites', evidence: signatures },
];
