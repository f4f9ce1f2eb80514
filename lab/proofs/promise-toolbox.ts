import { proof, type Fn, type RetryProof } from '../harness/proof.ts';

interface Library {
  readonly default: { readonly retry: Fn };
}

const countedBy = (attempts: string): RetryProof<Library, unknown> => ({
  run: ({ lib, fail, options }) => lib.default.retry(fail, options),
  quick: { delay: 1 },
  attempts,
});

export default proof<Library>({
  install: 'promise-toolbox',
  versions: ['0.21.0'],
  retries: { tries: countedBy('tries'), retries: countedBy('retries') },
});
