/** In a function with a time limit, a call to a silent peer ends within that limit, retries included, and an idle poll is not cut. */
import { setTimeout as sleep } from 'node:timers/promises';
import { readWrite, type Form, type Forms } from '../form.ts';
import { aws, send } from './aws.ts';
import { got } from './http.ts';
import { supabase } from './sdks.ts';

const OUTLASTS = { limit: /can outlast that|before a stalled call fails/ };

function within(name: string, limits: readonly number[], base: Form): Forms {
  return Object.fromEntries(
    limits.map((limitSeconds) => [
      `limit: ${name} in ${limitSeconds} s`,
      { trials: ['limit'], ...base, limitSeconds, keepsDuration: true },
    ]),
  );
}

const POLL = send('ReceiveMessage', "{ QueueUrl: url + '/queue', WaitTimeSeconds: 20 }");

export const limitForms: Forms = {
  ...within('SQS', [3, 30, 60], aws('@aws-sdk/client-sqs', 'SQS', readWrite(send('ListQueues', '{}')))),
  ...within('an SQS write', [10], aws('@aws-sdk/client-sqs', 'SQS', readWrite(send('SendMessage', '{ QueueUrl: url, MessageBody: id }')))),
  ...within('an SQS poll', [30], aws('@aws-sdk/client-sqs', 'SQS', readWrite(POLL), { reply: () => sleep(20_000, {}), costs: OUTLASTS })),
  ...within(
    'DynamoDB',
    [3, 6, 30],
    aws('@aws-sdk/client-dynamodb', 'DynamoDB', readWrite(send('GetItem', "{ TableName: 'items', Key: {} }"))),
  ),
  ...within('Kinesis', [30], aws('@aws-sdk/client-kinesis', 'Kinesis', readWrite(send('ListStreams', '{}')), { server: 'http2' })),
  ...within('got', [6], { ...got, costs: OUTLASTS }),
  ...within('Supabase', [10], { ...supabase, costs: OUTLASTS }),
};
