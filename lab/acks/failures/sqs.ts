import { isDeletedAfter, sqsConsumer as acks } from '../proofs/sqs-consumer.ts';
import type { FailureProof } from './proof.ts';

export const sqsConsumer: FailureProof = {
  versions: { '14.2.8': 'sqs-consumer' },
  with: { ...acks.with },
  trials: {
    // SQS delivers a message again unless it is deleted.
    throws: async ({ folder, work }) => ((await isDeletedAfter(folder, 'handleMessage', { handle: work })) ? 'lost' : 'redelivered'),
  },
};
