import { proof, type Fn } from '../harness/proof.ts';

interface Library {
  readonly createCache: (options: object) => { readonly get: Fn };
}
interface Others {
  readonly '@keyv/redis': { readonly createKeyv: (url: string) => unknown };
}

export default proof<Library, Others>({
  install: 'cache-manager',
  versions: ['7.2.9'],
  node: '>=22.18.0',
  with: { '@keyv/redis': '5.1.6', keyv: '5.6.0' },
  deadlines: {
    command: {
      server: 'redis',
      call: async ({ lib, others, port, mute }) => {
        const cache = lib.createCache({ stores: [others['@keyv/redis'].createKeyv(`redis://127.0.0.1:${port}`)] });
        await cache.get('key');
        mute();
        return cache.get('key');
      },
    },
  },
});
