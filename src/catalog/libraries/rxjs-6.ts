import rxjs from './rxjs.ts';
import type { LibraryFacts } from '../schema.ts';

const instead = 'Replace `retry` with `retryWhen` and a growing, partly random `timer`.';

/** `retry` takes a count and nothing else. */
export default {
  ...rxjs,
  id: 'rxjs-6',
  title: 'RxJS 6',
  versions: '>=6 <7',
  checked: '6.6.7',
  retries: {
    ...rxjs.retries,
    retry: {
      ...rxjs.retries.retry,
      attempts: { paths: [''], counts: 'retries', byDefault: 'endless', endless: ['Infinity', -1] },
      delay: { byDefault: 'none' },
      write: { backoff: instead, jitter: instead, limit: 'Use `retry(5)`.' },
      evidence: [
        { kind: 'proven', result: 'lab/results/rxjs-6.json#retries.retry' },
        { kind: 'source', version: '6.6.7', file: 'src/internal/operators/retry.ts', says: 'takes only a count; -1, the default, means no limit' },
      ],
    },
  },
  notes: ['retry() without a count never gives up, and never waits.'],
} as const satisfies LibraryFacts;
