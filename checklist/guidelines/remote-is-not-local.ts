import type { Guideline } from './item.ts';

export const remoteIsNotLocal: Guideline = {
  number: 2,
  title: 'Remote calls are not local calls',
  question: 'Are waits and load bounded, so that a slow dependency stalls nothing else?',
  items: [
    {
      id: '2.1',
      title: 'A circuit breaker on each synchronous dependency',
      question: 'When a service that this one calls keeps failing, does a circuit breaker stop the calls for a while?',
      subject: 'dependency',
      rules: [
        { rule: 'no-per-call-resilience', messages: ['breaker'] },
        { rule: 'no-inert-breaker', againstOnly: true },
      ],
      check: 'breakers',
      needs: ['mesh'],
      scope: { appliesWith: ['call to another service'] },
    },
    {
      id: '2.2',
      title: 'Bulkheads: bounded concurrency and pool sizes',
      question: 'Is the number of concurrent calls to each dependency limited?',
      subject: 'dependency',
      lean: 'limiter-packages',
      check: 'bulkheads',
      rules: [
        { rule: 'no-unbounded-fanout' },
        { rule: 'no-per-call-resilience', messages: ['limiter', 'connections'] },
        { rule: 'no-unbounded-read', messages: ['unlimited', 'bodyLimitOff'] },
      ],
      open: {
        question: 'What limits the concurrent calls to each dependency?',
        lookAt: 'Pool sizes, limiters, and Promise.all over lists whose length users control.',
      },
    },
    {
      id: '2.3',
      title: 'No chatty loops',
      question: 'Are collections handled in batches, rather than with one remote call for each element?',
      subject: 'dependency',
      rules: [{ rule: 'no-remote-call-in-loop' }],
      needs: ['calls'],
      scope: { appliesWith: ['loop that awaits'], looksFor: 'loops with one remote call for each element' },
    },
    {
      id: '2.4',
      title: 'The depth of synchronous chains is known',
      question: 'Does every request wait on a chain of at most three service-to-service calls, none of which loops back?',
      subject: 'dependency',
      check: 'chains',
      needs: ['calls', 'services', 'environment'],
      scope: { appliesWith: ['synchronous call'] },
    },
    {
      id: '2.5',
      title: 'A fallback or degraded mode exists for each dependency',
      question: 'Is there a plan for each dependency being down?',
      subject: 'dependency',
      needsPerson: true,
      open: {
        question: 'What does a user get while each dependency is down?',
        lookAt: 'What follows a failed call to each row of the dependency table: cached data, a default, a queue or an error.',
      },
    },
    {
      id: '2.6',
      title: 'No remote call while a transaction or lock is held',
      question: 'Are transactions and locks released before another service is called?',
      subject: 'dependency',
      rules: [{ rule: 'no-remote-call-in-transaction' }],
      check: 'callsUnderLocks',
      needs: ['calls'],
      scope: { appliesWith: ['transaction', 'name of a lock'], looksFor: 'calls inside transactions and locks' },
    },
  ],
};
