import { proof, type Fn } from '../harness/proof.ts';

export default proof<{ default: Fn }>({
  install: 'async-await-retry',
  versions: ['2.1.0'],
  retries: {
    retry: {
      run: ({ lib, fail, options }) => lib.default(fail, [], options),
      // Without an interval it does not wait at all.
      options: { interval: 300 },
      attempts: 'retriesMax',
      jitter: { jitter: 1000 },
    },
  },
});
