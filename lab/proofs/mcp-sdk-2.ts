import { proof, soon, type Class } from '../harness/proof.ts';
import { connected, type Library } from './mcp-sdk.ts';

export default proof<Library & { readonly StreamableHTTPClientTransport: Class<unknown> }>({
  install: '@modelcontextprotocol/client',
  versions: ['2.6.0'],
  deadlines: {
    request: {
      call: async ({ lib, url, options }) =>
        (await connected(lib, lib.StreamableHTTPClientTransport, url)).callTool({ name: 'search' }, options),
      patience: 65_000,
      options: { timeout: 500, signal: soon, maxTotalTimeout: { value: 500, off: [] } },
    },
  },
  single: 'call',
});
