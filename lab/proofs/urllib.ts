import { proof, type Fn } from '../harness/proof.ts';

interface Library {
  readonly request: Fn;
}

export default proof<Library>({
  install: 'urllib',
  versions: ['4.9.2'],
  deadlines: {
    request: {
      call: ({ lib, url, options }) => lib.request(url, options),
      patience: 6500,
      options: { timeout: 500 },
    },
  },
  retries: {
    client: {
      fails: 'reset',
      run: ({ lib, url, options }) => lib.request(url, options),
      write: ({ lib, url, options }) => lib.request(url, { method: 'POST', data: {}, ...options }),
      attempts: 'socketErrorRetry',
    },
  },
});
