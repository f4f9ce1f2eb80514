import { proof, soon, type Class, type Fn } from '../harness/proof.ts';

export default proof<{ CubeApi: Class<{ readonly meta: Fn }> }>({
  install: '@cubejs-client/core',
  versions: ['1.7.43'],
  deadlines: {
    client: {
      call: ({ lib, url, options }) => new lib.CubeApi('token', { apiUrl: url, ...options }).meta(),
      options: { fetchTimeout: 500, signal: soon },
    },
  },
  single: 'call',
});
