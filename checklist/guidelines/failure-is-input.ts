import type { Guideline } from './item.ts';

export const failureIsInput: Guideline = {
  number: 9,
  title: 'Failure is a design input',
  question: 'Is a fault contained, noticed and recovered?',
  items: [
    {
      id: '9.1',
      title: 'Tests inject network failure',
      question: 'Is there a test in which each dependency is slow, resets or returns 5xx?',
      lean: 'fault-packages',
      open: {
        question: 'Which tests make a dependency slow, reset its connection or return 5xx?',
        lookAt: 'Integration tests and fault-injecting proxies, for each row of the dependency table.',
      },
    },
    {
      id: '9.2',
      title: 'Health endpoints exist',
      question: 'Does every long-running service have a health endpoint?',
      check: 'healthEndpoints',
      needs: ['services'],
      scope: { appliesWith: ['long-running service'], looksFor: 'probes and health routes' },
    },
    {
      id: '9.3',
      title: 'Graceful shutdown',
      question: 'Does every service finish its work on SIGTERM, within the grace period?',
      check: 'gracefulShutdown',
      needs: ['services', 'workloads'],
      scope: {
        appliesWith: ['service that a signal stops'],
        cannotPassWith: ['table poller', 'periodic work beside a store', 'write that outlives its request'],
        looksFor: 'signal handlers that close a server or consumer',
      },
    },
    {
      id: '9.4',
      title: 'Blast radius: what fails when each dependency does',
      question: 'Is it known which routes, jobs and consumers fail when each dependency is down?',
      subject: 'dependency',
      check: 'blastRadius',
      needs: ['calls', 'services', 'environment'],
    },
    {
      id: '9.5',
      title: 'Resource limits, replicas and disruption budgets',
      question: 'Does every service have at least two replicas, a memory limit and a PodDisruptionBudget?',
      check: 'capacity',
      needs: ['services', 'workloads'],
      scope: { appliesWith: ['service'], looksFor: 'deployment manifests' },
    },
    {
      id: '9.6',
      title: 'Load shedding or rate limits on entry points',
      question: 'Does the service reject excess requests before they overwhelm it?',
      lean: 'rate-limit-packages',
      open: {
        question: 'What happens to the routes and consumers at ten times the usual load?',
        lookAt: 'Rate limits, queue lengths, concurrency limits and gateway policies.',
      },
    },
    {
      id: '9.7',
      title: 'Timeouts, retries and breaker changes are observable',
      question: 'Does anyone notice when calls time out or are retried, or a breaker opens?',
      lean: 'metrics-packages',
      needsPerson: true,
      open: {
        question: 'Which metrics or logs show timeouts, retries and open breakers, and who is alerted?',
        lookAt: 'Metrics and logs around retries; dashboards and alerts.',
      },
    },
  ],
};
