import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { failures, itemOf, lambda, reviewOf, type Files } from './support.ts';

function serverless(settings: object, rest: object = {}): Files {
  const functions = { send: { handler: 'src/send.run', ...settings } };
  return { ...lambda, 'serverless.yml': stringify({ service: 'mailer', provider: { name: 'aws' }, functions, ...rest }) };
}

function queue(options: object, visibility = 60): Files {
  const Jobs = { Type: 'AWS::SQS::Queue', Properties: { VisibilityTimeout: visibility, RedrivePolicy: { deadLetterTargetArn: 'arn' } } };
  const events = [{ sqs: { arn: { 'Fn::GetAtt': ['Jobs', 'Arn'] }, ...options } }];
  return serverless({ timeout: 10, events }, { resources: { Resources: { Jobs } } });
}

describe('Lambda event sources', () => {
  it.each([
    ['return { batchItemFailures: await work(event) };', {}, 1],
    ['const result = { batchItemFailures: [] }; result.batchItemFailures.push(event); return result;', {}, 1],
    ['return { batchItemFailures: await work(event) };', { functionResponseType: 'ReportBatchItemFailures' }, 0],
    ['await work(event); return { batchItemFailures: [] };', {}, 0],
  ])('%s with %j', async (body, options, count) => {
    const review = await reviewOf({ ...queue(options), 'src/send.js': `export async function run(event) { ${body} }` });
    expect(failures(review, '3.8')).toHaveLength(count);
  });

  it.each([
    [60, 0, 'holds'],
    [59, 0, 'unknown'],
    [60, 5, 'unknown'],
    [10, 0, 'breaks'],
  ])('a visibility timeout of %i s with a window of %i s: %s', async (seconds, maximumBatchingWindow, verdict) => {
    const { evidence } = itemOf(await reviewOf(queue({ maximumBatchingWindow }, seconds)), '3.8');
    expect(evidence.find(({ note }) => note.includes('hides a message'))?.verdict).toBe(verdict);
  });

  it.each([
    [{}, 'fail'],
    [{ maximumRetryAttempts: -1, destinations: { onFailure: 'arn' } }, 'fail'],
    [{ maximumRetryAttempts: 0 }, 'pass'],
    [{ maximumRecordAgeInSeconds: 60 }, 'pass'],
    [{ maximumRetryAttempts: '${ssm:retries}' }, 'partial'],
    [{ enabled: false }, 'review'],
  ])('a stream with %j: %s', async (options, verdict) => {
    const events = [{ stream: { arn: 'arn:aws:kinesis:eu-west-1:1:stream/orders', ...options } }];
    expect(itemOf(await reviewOf(serverless({ events })), '3.1').verdict).toBe(verdict);
  });

  it('tells Amazon MQ from SQS', async () => {
    const review = await reviewOf(serverless({ events: [{ activemq: { arn: 'arn:aws:mq:eu-west-1:1:broker:b', queue: 'orders' } }] }));
    expect(review.serviceDependencies).toContainEqual(expect.objectContaining({ peer: 'Amazon MQ', consumes: ['orders'] }));
  });
});

describe('the Serverless stage', () => {
  const params = serverless({ timeout: '${param:limit}' }, { params: { dev: { limit: 25 }, prod: { limit: 2 } } });

  it.each([
    params,
    serverless({ timeout: "${self:custom.limit.${opt:stage, 'dev'}}" }, { custom: { limit: { dev: 25, prod: 2 } } }),
    { ...serverless({ timeout: '${file(./env/${sls:stage}.yml):limit}' }), 'env/dev.yml': 'limit: 25', 'env/prod.yml': 'limit: 2' },
  ])('is production %#', async (files) => {
    const review = await reviewOf(files);
    expect(itemOf(review, '1.2').verdict).toBe('fail');
    expect(review.services[0]?.variant).toEqual({ judged: 'stage prod', others: ['stage dev'] });
  });

  it('follows the setting', async () => {
    const review = await reviewOf({ ...params, 'fallacies.config.json': '{ "deployment": { "stage": "dev" } }' });
    expect(itemOf(review, '1.2').verdict).toBe('pass');
  });

  it('is a blind spot where production has no usual name', async () => {
    const review = await reviewOf(serverless({ timeout: '${param:limit}' }, { params: { dev: { limit: 25 }, blue: { limit: 2 } } }));
    expect(itemOf(review, '1.2').verdict).toBe('partial');
  });
});
