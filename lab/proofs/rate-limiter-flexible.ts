import { proof, type Class, type Fn } from '../harness/proof.ts';

interface Library {
  readonly default: { readonly RateLimiterRedis: Class<{ readonly consume: Fn }> };
}
interface Others {
  readonly ioredis: { readonly Redis: Class<{ on(event: 'error', listener: () => void): unknown }> };
}

export default proof<Library, Others>({
  install: 'rate-limiter-flexible',
  versions: ['11.7.1'],
  with: { ioredis: '5.11.1' },
  deadlines: {
    command: {
      server: 'redis',
      call: async ({ lib, others, port, mute }) => {
        const storeClient = new others.ioredis.Redis({ host: '127.0.0.1', port }).on('error', () => undefined);
        const limiter = new lib.default.RateLimiterRedis({ storeClient, points: 1000, duration: 1 });
        await limiter.consume('user');
        mute();
        return limiter.consume('user');
      },
    },
  },
});
