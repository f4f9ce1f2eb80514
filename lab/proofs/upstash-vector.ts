import { proof, soon, type Class, type Fn } from '../harness/proof.ts';

interface Library {
  readonly Index: Class<{ readonly info: Fn }>;
}

export default proof<Library>({
  install: '@upstash/vector',
  versions: ['1.2.3'],
  deadlines: {
    client: {
      call: ({ lib, url, options }) => new lib.Index({ url, token: 't', ...options }).info(),
      options: {
        signal: soon,
        'signal()': { value: soon, via: ({ lib, url }) => new lib.Index({ url, token: 't', signal: soon }).info() },
      },
    },
  },
  retries: {
    client: {
      run: ({ lib, url, options }) => new lib.Index({ url, token: 't', ...options }).info(),
      fails: 'reset',
      attempts: 'retry.retries',
    },
  },
});
