import { proof, type Class, type Fn } from '../harness/proof.ts';

interface Library {
  readonly TwitterApi: Class<{ readonly v2: { readonly me: Fn; readonly get: Fn; readonly tweet: Fn } }>;
}

const plugin = (timeout: unknown): object => ({
  onBeforeRequestConfig({ params }: { params: { timeout: unknown } }): void {
    params.timeout = timeout;
  },
});

export default proof<Library>({
  install: 'twitter-api-v2',
  versions: ['1.31.0'],
  rerouted: true,
  deadlines: {
    client: {
      call: ({ lib }) => new lib.TwitterApi('token').v2.me(),
      options: {
        plugins: { value: 500, off: [], via: ({ lib, value }) => new lib.TwitterApi('token', { plugins: [plugin(value)] }).v2.me() },
        timeout: { value: 500, via: ({ lib, options }) => new lib.TwitterApi('token').v2.get('users/me', {}, options) },
      },
    },
  },
  single: ({ lib }) => new lib.TwitterApi('token').v2.tweet('text'),
});
