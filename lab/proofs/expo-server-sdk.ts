import { proof, type Call, type Class } from '../harness/proof.ts';

interface Library {
  readonly Expo: Class<{ sendPushNotificationsAsync(messages: readonly object[]): Promise<unknown> }>;
}
interface Agents {
  readonly agentkeepalive: { readonly default: { readonly HttpsAgent: Class<object> } };
  readonly undici: { readonly Agent: Class<object> };
}
const send = ({ lib, options }: Pick<Call<Library, unknown>, 'lib' | 'options'>): Promise<unknown> =>
  new lib.Expo({ accessToken: 'token', ...options }).sendPushNotificationsAsync([{ to: 'ExponentPushToken[x]', body: 'text' }]);

export default proof<Library, Agents>({
  install: 'expo-server-sdk',
  versions: ['3.15.0', '6.1.0', '7.2.0'],
  node: '>=22.12',
  with: { agentkeepalive: '4.6.0', undici: '7.30.5' },
  environment: { EXPO_BASE_URL: 'https://127.0.0.1' },
  rerouted: true,
  deadlines: {
    client: {
      versions: '>=5',
      call: send,
      options: {
        'httpAgent.headersTimeout': {
          value: 500,
          via: ({ lib, others, value }) =>
            send({ lib, options: { httpAgent: new others.undici.Agent({ headersTimeout: value, bodyTimeout: value }) } }),
        },
      },
    },
    before5: {
      versions: '<5',
      call: send,
      options: {
        httpAgent: {
          value: 500,
          off: [],
          via: ({ lib, others, value }) =>
            send({ lib, options: { httpAgent: new others.agentkeepalive.default.HttpsAgent({ timeout: value }) } }),
        },
      },
    },
  },
  idempotency: { send },
});
