import type { Guideline } from './item.ts';

export const centraliseComplexity: Guideline = {
  number: 8,
  title: 'Centralise complexity, not data paths',
  question: 'Are shared rules kept in one place, without every request waiting for it?',
  items: [
    {
      id: '8.1',
      title: 'Coordination through a proven service',
      question: 'Do all locks come from a library, a database or a service such as etcd, rather than hand-written code?',
      subject: 'lock',
      check: 'provenCoordination',
    },
    {
      id: '8.2',
      title: 'The control plane is not in the data path',
      question: 'Are requests still served while the configuration, discovery or feature flag service is down?',
      needsPerson: true,
      open: {
        question: 'What keeps working while configuration, discovery, feature flags or coordination are down?',
        lookAt: 'Calls to those services in request handlers, and whether their last response is cached.',
      },
    },
    {
      id: '8.3',
      title: 'Resilience policy in one place',
      question: 'Does each service have one HTTP client, one retry implementation and at most five timeout values?',
      subject: 'dependency',
      check: 'resiliencePolicy',
    },
  ],
};
