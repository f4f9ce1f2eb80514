import { describe, expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const reported = (code) => findingsOf(new Map([['service.ts', code]]), { rules: ['require-idempotency-key'] });

const retried = (setUp, send) => `import pRetry from 'p-retry'; ${setUp}
  export const queue = (body) => pRetry(() => ${send}, { retries: 3, randomize: true });`;

const webhook = (setUp, send) => `import express from 'express'; import { Pool } from 'pg'; import Stripe from 'stripe'; ${setUp}
  const stripe = new Stripe(process.env.STRIPE_KEY), pool = new Pool();
  express().post('/webhooks/stripe', async (req, res) => {
    const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
    const body = JSON.stringify(event);
    await ${send};
    await pool.query('update accounts set last_event = $2 where id = $1', [event.account, event.id]);
    res.sendStatus(200);
  });`;

const MESSAGE = '{ QueueUrl: process.env.QUEUE_URL, MessageBody: body }';

describe.each([
  [
    "import { SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs'; const sqs = new SQSClient({});",
    `sqs.send(new SendMessageCommand(${MESSAGE}))`,
  ],
  ["import AWS from 'aws-sdk'; const sqs = new AWS.SQS();", `sqs.sendMessage(${MESSAGE}).promise()`],
  ["import { SQS } from 'aws-sdk'; const sqs = new SQS();", `sqs.sendMessage(${MESSAGE}).promise()`],
  ["import Queue from 'aws-sdk/clients/sqs'; const sqs = new Queue();", `sqs.sendMessage(${MESSAGE}).promise()`],
])('a send to SQS after %s', (setUp, send) => {
  it('is as severe as any other queued message if it is retried', async () => {
    expect((await reported(retried(setUp, send))).map(({ severity }) => severity)).toEqual(['high']);
  });

  it("leaves a webhook's duplicates to the consumer", async () => {
    expect(await reported(webhook(setUp, send))).toEqual([]);
  });
});

it.each([
  [
    "import { SendEmailCommand, SESClient } from '@aws-sdk/client-ses'; const ses = new SESClient({});",
    'ses.send(new SendEmailCommand({ Message: body }))',
  ],
  ["import AWS from 'aws-sdk'; const ses = new AWS.SES();", 'ses.sendEmail({ Message: body }).promise()'],
  ["import AWS from 'aws-sdk'; const sns = new AWS.SNS();", 'sns.publish({ PhoneNumber: event.phone, Message: body }).promise()'],
])('still reports a mail or an SMS that a webhook sends after %s', async (setUp, send) => {
  expect(await reported(webhook(setUp, send))).toHaveLength(1);
});
