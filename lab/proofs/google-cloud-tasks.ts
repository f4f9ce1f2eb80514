import { proof, type Class } from '../harness/proof.ts';

interface Library {
  readonly CloudTasksClient: Class<{ createTask(request: object, options: object): Promise<unknown> }>;
}
interface Parts {
  readonly '@grpc/grpc-js': { readonly default: { readonly credentials: { createInsecure(): unknown } } };
}

export default proof<Library, Parts>({
  install: '@google-cloud/tasks',
  versions: ['6.3.0'],
  parts: ['@grpc/grpc-js'],
  // With this and the placeholder credentials, the client does not look for the machine's own.
  environment: { METADATA_SERVER_DETECTION: 'none' },
  deadlines: {
    client: {
      server: 'tcp',
      call: ({ lib, others, port, options }) =>
        new lib.CloudTasksClient({
          projectId: 'p',
          credentials: { client_email: 'lab@example.com', private_key: 'unused' },
          servicePath: '127.0.0.1',
          port,
          sslCreds: others['@grpc/grpc-js'].default.credentials.createInsecure(),
        }).createTask({ parent: 'projects/p/locations/l/queues/q', task: {} }, options),
      patience: 23_000,
      options: { timeout: 500 },
    },
  },
});
