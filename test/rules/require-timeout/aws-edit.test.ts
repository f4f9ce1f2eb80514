import { expect, it } from 'vitest';
import { checkJson } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

async function editFor(version: string, config: string, use: string, settings = {}): Promise<string | undefined> {
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: { '@aws-sdk/client-sqs': version }, fallacies: settings }),
    'a.js': `import * as sdk from '@aws-sdk/client-sqs';
      import { NodeHttpHandler } from '@smithy/node-http-handler';
      const client = new sdk.SQSClient({ ${config} });
      export const run = (input) => client.send(new sdk.${use});`,
  });
  const { findings } = await checkJson(root, '--rule', 'require-timeout');
  expect(findings).toHaveLength(1);
  return findings[0].unsafeSuggestion?.replacements.map(({ text }) => text.replace(/^[,\s]+|\s+$/g, '')).join();
}

const READ = 'GetQueueUrlCommand(input)';
const HANDLER = 'requestHandler: { socketTimeout: 30000 }';

it.each([
  ['3.521.0', "region: 'a'", READ, HANDLER],
  // Up to this release, the SDK takes a plain object for a handler, and every call fails.
  ['3.515.0', "region: 'a'", READ, undefined],
  ['^3.400.0', "region: 'a'", READ, undefined],
  ['3.900.0', 'requestHandler: { connectionTimeout: 900 }', READ, 'socketTimeout: 30000'],
  ['3.900.0', 'requestHandler: new NodeHttpHandler({ connectionTimeout: 900 })', READ, undefined],
  // The SDK would send a write again after this timeout.
  ['3.900.0', "region: 'a'", 'SendMessageCommand(input)', undefined],
])('SDK %s with { %s } and %s gets the edit %s', async (version, config, use, edit) => {
  expect(await editFor(version, config, use)).toBe(edit);
});

it('writes no configured duration that would cut a long poll', async () => {
  const poll = "ReceiveMessageCommand({ QueueUrl: 'a', WaitTimeSeconds: 20 })";
  const edit = await editFor('3.900.0', "region: 'a', maxAttempts: 1", poll, { suggestedTimeout: 5000 });
  expect(Number(edit?.match(/\d+/)?.[0] ?? Infinity)).toBeGreaterThan(20_000);
});

it.each([
  ['3.900.0', 'KMS', 'SignCommand', HANDLER],
  ['3.900.0', 'Lambda', 'InvokeCommand', 'requestHandler: { socketTimeout: 910000 }, maxAttempts: 1'],
  ['3.515.0', 'KMS', 'SignCommand', 'requestHandler: new NodeHttpHandler({ socketTimeout: 30000 })'],
])('advises SDK %s of %s the form that it takes', async (version, service, command, advised) => {
  const name = `@aws-sdk/client-${service.toLowerCase()}`;
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: { [name]: version } }),
    'a.js': `import { ${service}Client, ${command} } from '${name}';
      const client = new ${service}Client({}); export const run = (input) => client.send(new ${command}(input));`,
  });
  const { findings } = await checkJson(root, '--rule', 'require-timeout');
  expect(findings.map(({ fix }) => fix)).toEqual([expect.stringContaining(`\`${advised}\``)]);
});
