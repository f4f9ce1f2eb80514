import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { edges, reviewOf, server, workload, type Files } from './support.ts';

describe('SNS to SQS', () => {
  const topicArn = 'arn:aws:sns:eu-west-1:123456789012:paid';
  const queueArn = 'arn:aws:sqs:eu-west-1:123456789012:mail';
  const sns = "import { SNSClient, PublishCommand, SubscribeCommand } from '@aws-sdk/client-sns';\nconst sns = new SNSClient({});\n";
  const publish = `${sns}export const handler = () => sns.send(new PublishCommand({ TopicArn: process.env.TOPIC_ARN, Message }));`;
  const reader = (name: string): Files => ({
    ...server(name, "import { Consumer } from 'sqs-consumer';\nConsumer.create({ queueUrl: process.env.QUEUE_URL, handleMessage() {} });"),
    ...workload(name, { env: { QUEUE_URL: `https://sqs.eu-west-1.amazonaws.com/123456789012/${name}` } }),
  });
  const services = {
    ...server('web', publish),
    ...workload('web', { env: { TOPIC_ARN: topicArn } }),
    ...reader('mail'),
    ...reader('stock'),
  };
  const template = (TopicArn: unknown): object => ({
    Resources: {
      Topic: { Type: 'AWS::SNS::Topic', Properties: { TopicName: 'paid' } },
      Queue: { Type: 'AWS::SQS::Queue', Properties: { QueueName: 'mail' } },
      Link: { Type: 'AWS::SNS::Subscription', Properties: { TopicArn, Protocol: 'sqs', Endpoint: { 'Fn::GetAtt': ['Queue', 'Arn'] } } },
    },
  });
  const terraform = (protocol: string, endpoint: string, count = 1): string => `
    resource "aws_sns_topic" "one" { name = "paid" }
    resource "aws_sqs_queue" "two" { name = "mail" }
    resource "aws_sns_topic_subscription" "link" {
      count = ${count}
      topic_arn = aws_sns_topic.one.arn
      protocol = "${protocol}"
      endpoint = ${endpoint}.arn
    }\n`;
  const cdk = (topic: string, queue: string): Files => ({
    'infra/cdk.json': '{ "app": "npx tsx app.ts" }',
    'infra/app.ts': `import { App, Stack } from 'aws-cdk-lib';
      import { Topic } from 'aws-cdk-lib/aws-sns'; import { Queue } from 'aws-cdk-lib/aws-sqs';
      import { SqsSubscription } from 'aws-cdk-lib/aws-sns-subscriptions';
      const stack = new Stack(new App(), 'shop');
      ${topic}.addSubscription(new SqsSubscription(${queue}));`,
  });

  it.each<[string, Files]>([
    ['CloudFormation', { 'template.yaml': stringify(template({ Ref: 'Topic' })) }],
    ['an ARN', { 'template.yaml': stringify(template({ 'Fn::Sub': 'arn:aws:sns:${AWS::Region}:${AWS::AccountId}:paid' })) }],
    ['Serverless', { 'serverless.yml': stringify({ service: 'shop', provider: { name: 'aws' }, resources: template(topicArn) }) }],
    ['Terraform', { 'main.tf': terraform('sqs', 'aws_sqs_queue.two') }],
    ['CDK', cdk("new Topic(stack, 'a', { topicName: 'paid' })", "new Queue(stack, 'b', { queueName: 'mail' })")],
    ['CDK imports', cdk(`Topic.fromTopicArn(stack, 'a', '${topicArn}')`, `Queue.fromQueueArn(stack, 'b', '${queueArn}')`)],
    [
      'code',
      { 'mail/link.js': `${sns}sns.send(new SubscribeCommand({ TopicArn: '${topicArn}', Protocol: 'sqs', Endpoint: '${queueArn}' }));` },
    ],
  ])('joins through %s', async (_, files) => {
    const review = await reviewOf({ ...services, ...files });
    expect(edges(review)).toEqual(['web ~> mail']);
    expect(JSON.stringify(review)).not.toContain('123456789012');
  });

  it('names the blind spot where no subscription is deployed', async () => {
    const review = await reviewOf({ ...services, 'main.tf': terraform('sqs', 'aws_sqs_queue.two', 0) });
    expect(edges(review)).toEqual([]);
    expect(review.blindSpots).toContainEqual(expect.objectContaining({ kind: 'untraced messages', path: 'web/main.js', blocks: [] }));
  });

  it('joins two functions in Terraform', async () => {
    const lambda = (name: string): string => `resource "aws_lambda_function" "${name}" {
      filename = "${name}"
      handler = "index.handler"
      runtime = "nodejs20.x"
      environment { variables = { TOPIC_ARN = aws_sns_topic.one.arn } }
    }\n`;
    const review = await reviewOf({
      'main.tf': terraform('lambda', 'aws_lambda_function.mail') + lambda('web') + lambda('mail'),
      'web/package.json': '{}',
      'web/index.js': publish,
      'mail/package.json': '{}',
      'mail/index.js': 'export const handler = async () => {};',
    });
    expect(edges(review)).toEqual(['web ~> mail']);
  });
});

describe('Pub/Sub topics to subscriptions', () => {
  const client = "import { PubSub } from '@google-cloud/pubsub';\nconst pubsub = new PubSub();\n";
  const reads = (name: string): string => `${client}pubsub.subscription('${name}').on('message', (message) => message.ack());`;
  const services = {
    ...server('web', `${client}await pubsub.topic('projects/shop/topics/paid').publishMessage({ data });`),
    ...server('mail', reads('receipts')),
    // Named like the topic, and attached to another.
    ...server('stock', `${reads('paid')} await pubsub.createSubscription('sold', 'paid');`),
  };
  const terraform = `resource "google_pubsub_topic" "one" { name = "paid" }
    resource "google_pubsub_subscription" "two" {
      name = "receipts"
      topic = google_pubsub_topic.one.id
    }\n`;

  it.each<[string, Files]>([
    ['Terraform', { 'main.tf': terraform }],
    ['a helper', { 'mail/link.js': `${client}const link = (a, b) => pubsub.topic(a).createSubscription(b); link('paid', 'receipts');` }],
    ['the topic object', server('mail', `${client}pubsub.topic('paid').subscription('receipts').on('message', (one) => one.ack());`)],
  ])('joins through %s', async (_, files) => {
    expect(edges(await reviewOf({ ...services, ...files }))).toEqual(['web ~> mail']);
  });
});
