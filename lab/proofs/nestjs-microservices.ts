import { counted, proof, type Class } from '../harness/proof.ts';

interface Library {
  readonly ClientTCP: Class<{ send(pattern: string, data: object): object }>;
  readonly ClientGrpcProxy: Class<{ getService(name: string): { echo(request: object, ...rest: object[]): object } }>;
  readonly ClientRedis: Class<{ connect(): Promise<unknown>; on(event: 'close' | 'end', listener: (side: 'pub' | 'sub') => void): void }>;
}
interface Parts {
  readonly rxjs: { firstValueFrom(source: object): Promise<unknown> };
  readonly '@grpc/grpc-js': { readonly Metadata: Class<object> };
  readonly '@grpc/proto-loader': { fromJSON(root: object): object };
}

const Echo = { methods: { Echo: { requestType: 'Empty', responseType: 'Empty' } } };
const definition = { nested: { lab: { nested: { Echo, Empty: { fields: {} } } } } };

export default proof<Library, Parts>({
  install: '@nestjs/microservices',
  versions: ['11.1.9'],
  with: {
    '@nestjs/common': '11.1.9',
    '@nestjs/core': '11.1.9',
    'reflect-metadata': '0.2.2',
    rxjs: '7.8.2',
    ioredis: '5.11.1',
    '@grpc/grpc-js': '1.14.7',
    '@grpc/proto-loader': '0.8.0',
  },
  deadlines: {
    reply: {
      server: 'tcp',
      call: ({ lib, others, port }) => others.rxjs.firstValueFrom(new lib.ClientTCP({ host: '127.0.0.1', port }).send('stock', {})),
    },
    grpc: {
      server: 'tcp',
      call: ({ lib, others, port, options }) => {
        const packageDefinition = others['@grpc/proto-loader'].fromJSON(definition);
        const client = new lib.ClientGrpcProxy({ url: `127.0.0.1:${port}`, package: 'lab', packageDefinition });
        return others.rxjs.firstValueFrom(client.getService('Echo').echo({}, new others['@grpc/grpc-js'].Metadata(), options));
      },
      options: { deadline: { value: () => Date.now() + 500, off: [Infinity] } },
    },
  },
  retries: {
    redis: {
      fails: 'reset',
      // Of its two connections one is counted. The retryStrategy would grow and never end, if it were heeded.
      run: ({ lib, port, options, fail }) =>
        new Promise((resolve) => {
          const client = new lib.ClientRedis({
            host: '127.0.0.1',
            port,
            retryStrategy: (times: number) => times * 100,
            ...(options.options as object),
          });
          client.on('close', (side) => side === 'pub' && counted(fail));
          client.on('end', (side) => side === 'pub' && setImmediate(resolve, undefined));
          client.connect().catch(() => undefined);
        }),
      asked: { options: { retryAttempts: 4, retryDelay: 500 } },
      attempts: 'options.retryAttempts',
    },
  },
});
