import { describe, expect, it } from 'vitest';
import { type Versions, findings } from '../../support/rules/versioned-findings.ts';

describe('default attempts, under four of p-retry', () => {
  const v3 = `import { DynamoDB } from '@aws-sdk/client-dynamodb'; const db = new DynamoDB({});`;

  it.each<[Versions, string, number]>([
    [{ '@aws-sdk/client-dynamodb': '3.1189.0' }, `${v3} const load = () => db.getItem({});`, 16],
    [{ '@aws-sdk/client-dynamodb': '3.1165.0' }, `${v3} const load = () => db.getItem({});`, 12],
    [
      { 'aws-sdk': '2.1693.0' },
      `import AWS from 'aws-sdk'; const db = new AWS.DynamoDB.DocumentClient(); const load = () => db.get({}).promise();`,
      44,
    ],
  ])('of %j', async (dependencies, setup, total) => {
    const code = `import pRetry from 'p-retry'; ${setup} export const run = () => pRetry(() => load(), { retries: 3 });`;
    expect(await findings('no-nested-retry', dependencies, code)).toEqual([expect.stringContaining(` ${total} `)]);
  });
});
