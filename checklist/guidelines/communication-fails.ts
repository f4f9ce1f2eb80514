import type { Guideline } from './item.ts';

export const communicationFails: Guideline = {
  number: 1,
  title: 'Assume communication will fail',
  question: 'Does every call have a failure path, also when its outcome is unknown?',
  items: [
    {
      id: '1.1',
      title: 'Every remote call has a deadline',
      question: 'Does every remote call give up after a known time?',
      subject: 'dependency',
      everyCall: true,
      rules: [{ rule: 'require-timeout' }, { rule: 'no-ineffective-timeout' }],
    },
    {
      id: '1.2',
      title: 'Deadlines are short enough for their caller',
      question: 'Does every handler finish before its gateway, platform or caller gives up?',
      subject: 'dependency',
      lean: 'effective-timeouts',
      check: 'timeLimits',
      needs: ['calls', 'routes', 'mesh', 'functions'],
    },
    {
      id: '1.3',
      title: 'A deadline is passed down the call chain',
      question: 'Does a function that receives a signal or deadline pass it on to its remote calls?',
      subject: 'dependency',
      rules: [{ rule: 'propagate-deadline' }],
      open: {
        question: 'When a caller gives up, does the work that it started stop?',
        lookAt: 'Functions with an AbortSignal, deadline or context parameter, and the remote calls inside them.',
      },
    },
    {
      id: '1.4',
      title: 'No inner deadline outlives the outer',
      question: 'Does every call, with all its retries, time out before the operation that waits for it does?',
      subject: 'dependency',
      rules: [{ rule: 'no-timeout-inversion' }],
      check: 'nestedTimeouts',
      needs: ['calls', 'routes', 'mesh', 'functions'],
    },
    {
      id: '1.5',
      title: 'Failures of remote calls are handled, none swallowed',
      question: 'Does every failure of a remote call reach code that can act on it?',
      subject: 'dependency',
      rules: [
        { rule: 'no-swallowed-remote-error' },
        { rule: 'no-floating-publish' },
        { rule: 'no-early-ack', messages: ['swallowed'] },
        { rule: 'require-response-check' },
        { rule: 'require-error-listener', againstOnly: true },
      ],
      open: {
        question: 'Are 4xx and 5xx responses and partly failed batches treated as failures?',
        lookAt: 'Status checks after fetch and other clients that do not throw on an error response.',
      },
    },
    {
      id: '1.6',
      title: 'Transport is authenticated and encrypted',
      question: "Does every connection use TLS and verify the server's certificate?",
      subject: 'dependency',
      rules: [{ rule: 'no-insecure-transport' }],
      check: 'transport',
      needs: ['environment', 'mesh'],
    },
  ],
};
