import { proof, type Call, type Class, type Fn } from '../harness/proof.ts';

interface Library {
  readonly Storage: Class<{ bucket(name: string): { file(name: string): { readonly getMetadata: Fn } } }>;
}
interface Auth {
  readonly 'google-auth-library': { readonly OAuth2Client: Class<{ setCredentials(credentials: object): void }> };
}

/** Version 9 authenticates even to a custom endpoint. A fixed token keeps it from looking for credentials. */
function read({ lib, others, url, options }: Pick<Call<Library, Auth>, 'lib' | 'others' | 'url' | 'options'>): PromiseLike<unknown> {
  const authClient = new others['google-auth-library'].OAuth2Client();
  authClient.setCredentials({ access_token: 'token' });
  return new lib.Storage({ apiEndpoint: url, projectId: 'p', authClient, ...options }).bucket('b').file('f').getMetadata();
}

export default proof<Library, Auth>({
  install: '@google-cloud/storage',
  versions: ['9.0.0'],
  node: '>=22',
  with: { 'google-auth-library': '11.4.1' },
  environment: { METADATA_SERVER_DETECTION: 'none' },
  deadlines: {
    client: {
      call: (call) => read({ ...call, options: { retryOptions: { autoRetry: false }, ...call.options } }),
      options: { timeout: 500 },
    },
  },
  retries: { client: { run: read } },
});
