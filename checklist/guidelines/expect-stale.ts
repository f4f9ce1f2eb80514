import type { Guideline } from './item.ts';

export const expectStale: Guideline = {
  number: 5,
  title: 'Expect stale information',
  question: 'Is a cached or copied value checked before it is trusted?',
  items: [
    {
      id: '5.1',
      title: 'No hardcoded internal addresses',
      question: 'Can every database and service move to a new address without a code change?',
      rules: [{ rule: 'no-hardcoded-address', passesOn: 'peer-address' }],
      scope: { appliesWith: ['literal address of a peer'], looksFor: 'addresses that are given to a client' },
    },
    {
      id: '5.2',
      title: 'Discovery is health-aware',
      question: 'Does traffic move away from an unhealthy instance?',
      rules: [{ rule: 'require-healthy-discovery' }],
      open: {
        question: 'How do clients learn that an instance is unhealthy, and do long-lived connections move to new instances?',
        lookAt: 'Service definitions, keep-alive pools, and client-side balancing (grpc-js uses one address unless round_robin is set).',
      },
    },
    {
      id: '5.3',
      title: 'Liveness and readiness are separate',
      question:
        'Does the liveness probe still pass when a dependency is down, and does the readiness probe fail when the instance cannot serve?',
      rules: [{ rule: 'no-dependency-check-in-liveness' }],
      check: 'probes',
      needs: ['services', 'workloads'],
      scope: { appliesWith: ['long-running service'], looksFor: 'probes and health routes' },
    },
    {
      id: '5.4',
      title: 'Graceful deregistration',
      question: 'Does an instance leave the load balancer before it stops responding?',
      rules: [{ rule: 'require-deregistration', againstOnly: true }],
      check: 'deregistration',
      needs: ['services', 'workloads'],
      scope: { appliesWith: ['long-running server'], looksFor: 'signal handlers' },
    },
    {
      id: '5.5',
      title: 'Names are not resolved once and pinned',
      question: 'Do clients look up a host name again when its IP address changes?',
      rules: [{ rule: 'no-pinned-dns' }],
      open: {
        question: 'Which host names are looked up once at startup and never again?',
        lookAt: 'DNS caches that ignore the TTL, and connection pools without a maximum age.',
      },
    },
    {
      id: '5.6',
      title: 'Caches and watches tolerate staleness',
      question: 'Does every cache entry expire, and does every subscription to changes catch up after a disconnect?',
      rules: [{ rule: 'no-one-shot-watch' }, { rule: 'no-stale-coordination-read' }],
      needsPerson: true,
      open: {
        question: 'How old may each cache entry be, and which updates are missed when a subscription to changes disconnects?',
        lookAt: 'Caches without a TTL; watches and change streams without a resume token.',
      },
    },
  ],
};
