import {
  CRASHES,
  CURED,
  DIES,
  EXITS,
  exitsOn,
  hearing,
  LOGS,
  NEVER_RECONNECTS,
  reconnecting,
  restartsBy,
  type Subject,
  type Suite,
} from './suite.ts';

const program = (code: string): Pick<Subject, 'client' | 'source'> => ({
  client: ['amqplib', '2.3.1'],
  source: `import amqp from 'amqplib'; let channel, queue; ${hearing('channel.sendToQueue(queue, Buffer.from(round))')} ${code}`,
});

const consumes = (listeners: string): string => `
  const connection = await amqp.connect('amqp://127.0.0.1:' + process.env.PORT);
  ${listeners}
  channel = await connection.createChannel();
  ({ queue } = await channel.assertQueue('', { exclusive: true }));
  await channel.consume(queue, ({ content }) => heard.add(String(content)), { noAck: true });`;

export const rabbitmq: Suite = {
  server: 'rabbitmq',
  // The broker's supervisor answers this signal by killing it.
  steps: restartsBy('SIGTERM', 'SIGTERM'),
  subjects: [
    { title: 'no listener', ...program(consumes('')), ...CRASHES, prints: NEVER_RECONNECTS },
    { title: 'a listener that logs', ...program(consumes(`connection${LOGS};`)), ...DIES, prints: NEVER_RECONNECTS },
    { title: 'reconnect', ...program(reconnecting(consumes(`connection${LOGS}; connection.on('close', reconnect);`))), ...CURED },
    { title: 'exit', ...program(consumes(`connection${LOGS}; connection${exitsOn('close')};`)), ...EXITS },
  ],
};
