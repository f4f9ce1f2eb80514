/** Clients of AWS SDK v3, with a loopback endpoint and dummy credentials. */
import { form, readWrite, work, wrongCure, type Form, type Forms } from '../form.ts';
import type { PackageName } from '../packages.ts';

/** Sends a command, and returns the id. */
export const send = (command: string, input: string): string => `await client.send(new sdk.${command}Command(${input})/*ARG*/); return id;`;

export function aws(name: PackageName, service: string, calls: string, more: Partial<Form> = {}): Form {
  const client = `import * as sdk from '${name}';
    import { NodeHttpHandler, NodeHttp2Handler } from '@smithy/node-http-handler';
    const credentials = { accessKeyId: 'dummy', secretAccessKey: 'dummy' };
    const client = new sdk.${service}Client({ endpoint: url, region: 'us-east-1', credentials, forcePathStyle: true, md5: false, /*OPT*/ });`;
  return form('http', [name, '@smithy/node-http-handler'], [client, calls], more);
}

const QUEUE_URL = send('GetQueueUrl', '{ QueueName: id }');
const sqs = aws('@aws-sdk/client-sqs', 'SQS', readWrite(QUEUE_URL, send('SendMessage', "{ QueueUrl: url + '/queue', MessageBody: id }")));
const getObject = (bucket: string): string =>
  `const { Body } = await client.send(new sdk.GetObjectCommand({ Bucket: '${bucket}', Key: id })/*ARG*/);`;

export const awsForms: Forms = {
  'aws-sqs': sqs,
  'aws-sqs: reads': aws('@aws-sdk/client-sqs', 'SQS', readWrite(QUEUE_URL), { isIdempotent: true }),
  'aws-sqs: socket timeout': wrongCure(sqs, 'requestHandler: new NodeHttpHandler({ socketTimeout: 5000 })', 'write'),
  'aws-s3': aws(
    '@aws-sdk/client-s3',
    'S3',
    readWrite(
      `${getObject('bucket')} return await Body.transformToString();`,
      send('PutObject', "{ Bucket: 'bucket', Key: id, Body: 'a' }"),
    ),
    { reply: (id, { method }) => (method === 'PUT' ? '' : id), isIdempotent: true },
  ),
  's3-stream': aws(
    '@aws-sdk/client-s3',
    'S3',
    work(`${getObject('flow')} let text = ''; for await (const chunk of Body) text += chunk; return text;`),
  ),
};

const ITEM = "TableName: 'items', Key: { id: { S: id } }";

export const otherAwsForms: Forms = {
  'aws-ssm': aws(
    '@aws-sdk/client-ssm',
    'SSM',
    readWrite(send('GetParameter', '{ Name: id }'), send('SendCommand', '{ DocumentName: id }')),
  ),
  'aws-dynamodb': aws(
    '@aws-sdk/client-dynamodb',
    'DynamoDB',
    readWrite(send('GetItem', `{ ${ITEM} }`), send('UpdateItem', `{ ${ITEM}, UpdateExpression: 'ADD n :one' }`)),
  ),
  'aws-lambda': aws('@aws-sdk/client-lambda', 'Lambda', readWrite(send('Invoke', '{ FunctionName: id }'))),
  'aws-bedrock': aws('@aws-sdk/client-bedrock-runtime', 'BedrockRuntime', readWrite(send('InvokeModel', "{ modelId: 'lab', body: id }")), {
    server: 'http2',
    isIdempotent: true,
  }),
  'aws-kinesis': aws(
    '@aws-sdk/client-kinesis',
    'Kinesis',
    readWrite(send('PutRecord', "{ StreamName: 'lab', PartitionKey: id, Data: Buffer.from('a') }")),
    { server: 'http2' },
  ),
  's3-upload': aws(
    '@aws-sdk/client-s3',
    'S3',
    `import { Upload } from '@aws-sdk/lib-storage';
    ${readWrite("await new Upload({ client, params: { Bucket: 'bucket', Key: id, Body: Buffer.alloc(6 * 2 ** 20) } }).done(); return id;")}`,
    {
      packages: ['@aws-sdk/client-s3', '@aws-sdk/lib-storage', '@smithy/node-http-handler'],
      reply: () => '<Result><UploadId>1</UploadId></Result>',
      trials: ['silent', 'pause', 'deadLink'],
    },
  ),
};
