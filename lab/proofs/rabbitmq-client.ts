import { proof, type Class } from '../harness/proof.ts';

interface Connection {
  on(event: 'error', listener: () => void): void;
  createPublisher(options: object): { send(queue: string, body: string): Promise<unknown> };
}

export default proof<{ readonly Connection: Class<Connection> }>({
  install: 'rabbitmq-client',
  versions: ['5.0.8'],
  deadlines: {
    connection: {
      server: 'tcp',
      call: ({ lib, port, options }) => {
        const connection = new lib.Connection({ url: `amqp://guest:guest@127.0.0.1:${port}`, ...options });
        connection.on('error', () => undefined);
        return connection.createPublisher({ confirm: true }).send('orders', 'work');
      },
      options: { acquireTimeout: 500 },
    },
  },
});
