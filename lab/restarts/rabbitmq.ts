import {
  CRASHES,
  CURED,
  DIES,
  EXITS,
  exitsOn,
  hearingOnce,
  LOGS,
  MULTIPLIES,
  reconnecting,
  reconnectingEachTime,
  reconnectsOn,
  restartsBy,
  type Subject,
  type Suite,
} from './suite.ts';

const program = (version: string, code: string): Pick<Subject, 'client' | 'source'> => ({
  client: ['amqplib', version],
  source: `import amqp from 'amqplib'; let channel; const exchange = 'news' + process.pid;
    ${hearingOnce("channel.publish(exchange, '', Buffer.from(text))")} ${code}`,
});
const old = (code: string): Pick<Subject, 'client' | 'source'> => program('0.10.9', code);
const recent = (code: string): Pick<Subject, 'client' | 'source'> => program('2.3.1', code);

const connect = (options = '{}'): string => `const connection = await amqp.connect('amqp://127.0.0.1:' + process.env.PORT, ${options});`;
const SUBSCRIBE = `
  const own = await connection.createChannel();
  await own.assertExchange(exchange, 'fanout');
  const { queue } = await own.assertQueue('', { exclusive: true });
  await own.bindQueue(queue, exchange, '');
  await own.consume(queue, ({ content }) => hear(String(content)), { noAck: true });
  channel = own;`;
const consumes = (listeners: string, options?: string): string => `${connect(options)} ${listeners} ${SUBSCRIBE}`;

const LOGGED = `connection${LOGS};`;
const ON_CLOSE = `${LOGGED} connection.on('close', reconnect);`;
const RECOVERY = ['initialMaxRetries: 0, setup: async (connection) =>', 'consumers in `setup`'];

export const rabbitmq: Suite = {
  server: 'rabbitmq',
  // The broker's supervisor answers this signal by killing it.
  steps: restartsBy('SIGTERM', 'SIGTERM'),
  subjects: [
    { title: 'no listener', ...old(consumes('')), ...CRASHES, prints: reconnectsOn('close') },
    { title: 'a listener that logs', ...old(consumes(LOGGED)), ...DIES, prints: reconnectsOn('close') },
    { title: 'reconnect', ...old(reconnecting(consumes(ON_CLOSE))), ...CURED },
    {
      title: 'reconnect on each event',
      ...old(reconnectingEachTime(consumes(`${ON_CLOSE} connection.on('error', reconnect);`))),
      ...MULTIPLIES,
    },
    { title: 'exit', ...old(consumes(`${LOGGED} connection${exitsOn('close')};`)), ...EXITS },
    { title: 'no listener', ...recent(consumes('')), ...CRASHES, prints: RECOVERY },
    { title: 'a listener that logs', ...recent(consumes(LOGGED)), ...DIES, prints: RECOVERY },
    { title: 'recovery, no listener', ...recent(consumes('', '{ recovery: true }')), ...CRASHES, prints: RECOVERY },
    { title: 'recovery, a channel opened once', ...recent(consumes(LOGGED, '{ recovery: true }')), ...DIES },
    {
      title: 'recovery with setup',
      ...recent(`${connect(`{ recovery: { initialMaxRetries: 0, setup: async (connection) => { ${SUBSCRIBE} } } }`)} ${LOGGED}`),
      ...CURED,
    },
  ],
};
