import { createServer, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { proof, type Call } from '../harness/proof.ts';

interface Connection {
  readonly workflowService: { listNamespaces(request: object): Promise<unknown> };
}
interface Temporal {
  readonly Connection: { connect(options: object): Promise<Connection> };
}

const connect = ({ lib, port, options }: Pick<Call<Temporal, unknown>, 'lib' | 'port' | 'options'>): Promise<Connection> =>
  lib.Connection.connect({ address: `127.0.0.1:${port}`, ...options });

/** Says that it does not know the first question, which is enough to be connected, and nothing to any other. */
async function greeting(): Promise<number> {
  const server = createServer().on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
    stream.on('error', () => undefined).resume();
    if (headers[':path']?.endsWith('/GetSystemInfo') === true)
      stream.respond({ ':status': 200, 'content-type': 'application/grpc', 'grpc-status': '12' }, { endStream: true });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

export default proof<Temporal>({
  install: '@temporalio/client',
  versions: ['1.13.2'],
  deadlines: {
    connection: {
      server: 'tcp',
      call: async (call) => {
        const { workflowService } = await connect({ ...call, port: await greeting() });
        return workflowService.listNamespaces({});
      },
      options: { connectTimeout: { value: 500, via: connect } },
    },
  },
});
