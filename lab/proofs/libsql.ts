import { proof, type Fn } from '../harness/proof.ts';

export default proof<{ readonly createClient: (options: object) => { readonly execute: Fn } }>({
  install: '@libsql/client',
  versions: ['0.18.0'],
  deadlines: {
    query: {
      call: ({ lib, url, options }) => lib.createClient({ url, ...options }).execute('SELECT 1'),
      options: {
        fetch: () => (request: Request) => fetch(request, { signal: AbortSignal.timeout(500) }),
        timeout: { value: 500, off: [] },
      },
    },
    socket: {
      server: 'tcp',
      call: ({ lib, port }) => lib.createClient({ url: `ws://127.0.0.1:${port}` }).execute('SELECT 1'),
    },
  },
  single: 'call',
});
