import { proof, soon, type Call, type Class, type Fn } from '../harness/proof.ts';

export interface Library {
  readonly Client: Class<{ readonly connect: Fn; readonly callTool: Fn }>;
}
interface Parts {
  readonly '@modelcontextprotocol/sdk/client/streamableHttp.js': { readonly StreamableHTTPClientTransport: Class<unknown> };
}

/** A transport that resumes a session skips the handshake, so the tool call is the first request. */
export async function connected({ Client }: Library, Http: Class<unknown>, url: string): Promise<InstanceType<Library['Client']>> {
  const client = new Client({ name: 'lab', version: '1' });
  await client.connect(new Http(new URL(url), { sessionId: 'resumed' }));
  return client;
}

async function call({ lib, others, url, options }: Call<Library, Parts>): Promise<unknown> {
  const client = await connected(lib, others['@modelcontextprotocol/sdk/client/streamableHttp.js'].StreamableHTTPClientTransport, url);
  return client.callTool({ name: 'search' }, undefined, options);
}

export default proof<Library, Parts>({
  install: '@modelcontextprotocol/sdk',
  entry: '@modelcontextprotocol/sdk/client/index.js',
  parts: ['@modelcontextprotocol/sdk/client/streamableHttp.js'],
  versions: ['1.32.3'],
  deadlines: { request: { call, patience: 65_000, options: { timeout: 500, signal: soon, maxTotalTimeout: { value: 500, off: [] } } } },
  single: 'call',
});
