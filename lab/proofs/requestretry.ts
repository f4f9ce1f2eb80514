import { called, proof } from '../harness/proof.ts';

interface Library {
  readonly default: (options: object, done: (error: unknown) => void) => unknown;
}

const send = (lib: Library, options: object): Promise<unknown> => called((done) => lib.default(options, done));

export default proof<Library>({
  install: 'requestretry',
  versions: ['8.0.0'],
  with: { 'postman-request': '2.88.1-postman.42' },
  deadlines: {
    request: {
      call: ({ lib, url, options }) => send(lib, { url, maxAttempts: 1, ...options }),
      options: { timeout: 500 },
    },
  },
  retries: {
    request: {
      run: ({ lib, url, options }) => send(lib, { url, ...options }),
      write: ({ lib, url, options }) => send(lib, { url, method: 'POST', json: {}, ...options }),
      quick: { retryDelay: 1 },
      attempts: 'maxAttempts',
      patience: 22_000,
    },
  },
});
