import type { EventEmitter } from 'node:events';
import { loadFrom } from '../../harness/load.ts';
import { until } from '../../harness/until.ts';
import { COMMON, returns, runTrials, throws, type AckProof, type Trial } from '../proof.ts';
import { startSqsMock } from '../sqs-mock.ts';

interface Library {
  readonly Consumer: new (options: object) => EventEmitter & { start: () => void; stop: (options: object) => void };
}

const returnsMessage: Trial = { handle: (message) => Promise.resolve(message) };

const SINGLE = {
  ...COMMON,
  'returns the message': returnsMessage,
  'returns nothing, alwaysAcknowledge: true': { ...returns, options: { alwaysAcknowledge: true } },
  'throws, alwaysAcknowledge: true': { ...throws, options: { alwaysAcknowledge: true } },
  'returns the message, shouldDeleteMessages: false': { ...returnsMessage, options: { shouldDeleteMessages: false } },
};

const BATCH: Readonly<Record<string, Trial>> = {
  'batch returns nothing': returns,
  'batch returns []': { handle: () => Promise.resolve([]) },
  'batch returns the messages': returnsMessage,
  'batch throws': throws,
};

export const sqsConsumer: AckProof = {
  versions: ['11.6.0', '12.0.0', '13.0.0', '14.2.8'],
  with: { '@aws-sdk/client-sqs': '3.1193.0' },
  server: 'a mock SQS endpoint: whether it gets a delete request before the next poll',
  async run(folder) {
    const consumeWith =
      (handler: string) =>
      (trial: Trial): Promise<boolean> =>
        isDeletedAfter(folder, handler, trial);
    return { ...(await runTrials(SINGLE, consumeWith('handleMessage'))), ...(await runTrials(BATCH, consumeWith('handleMessageBatch'))) };
  },
};

/** Whether the consumer deletes a message that it has given to the handler in this option. */
export async function isDeletedAfter(folder: string, handler: string, { handle, options }: Trial): Promise<boolean> {
  const { Consumer } = await loadFrom<Library>(folder, 'sqs-consumer');
  const { SQSClient } = await loadFrom<{ SQSClient: new (options: object) => object }>(folder, '@aws-sdk/client-sqs');
  const { url, actions } = await startSqsMock();
  const credentials = { accessKeyId: 'dummy', secretAccessKey: 'dummy' };
  const sqs = new SQSClient({ endpoint: url, region: 'us-east-1', defaultsMode: 'standard', credentials });
  let isHandled = false;
  const observed = (message: unknown): unknown => {
    isHandled = true;
    return handle(message);
  };
  const consumer = new Consumer({ sqs, queueUrl: `${url}/1/queue`, [handler]: observed, ...options });
  // A batch handler's error is emitted here.
  consumer.on('error', () => undefined);
  consumer.start();
  await until('the consumer polls again', () => isHandled && actions.lastIndexOf('ReceiveMessage') > 0);
  consumer.stop({ abort: true });
  return actions.some((action) => action.startsWith('DeleteMessage'));
}
