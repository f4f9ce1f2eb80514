import { proof, type Fn } from '../harness/proof.ts';

export default proof<{ createApolloFetch: (options: object) => Fn }>({
  install: 'apollo-fetch',
  versions: ['0.7.0'],
  deadlines: {
    client: { call: ({ lib, url }) => lib.createApolloFetch({ uri: url })({ query: '{ rate }' }) },
  },
  single: 'call',
});
