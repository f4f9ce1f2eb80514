import { describe, expect, it } from 'vitest';
import { cures } from '../../../rules/shared/advice/cures.ts';
import { messages, saying } from '../../support/rules/messages.ts';

describe('a lease', () => {
  const CLIENTS = `import { DynamoDBClient } from '@aws-sdk/client-dynamodb'; import { Pool } from 'pg';
    import { DynamoDBDocumentClient, GetCommand, PutCommand } from '@aws-sdk/lib-dynamodb';
    import { MongoClient } from 'mongodb'; import { PrismaClient } from '@prisma/client';
    const mongo = new MongoClient(process.env.URL).db().collection('locks'); const prisma = new PrismaClient();
    const db = DynamoDBDocumentClient.from(new DynamoDBClient({})); const pool = new Pool();`;
  const put = (more: string): string =>
    `await db.send(new PutCommand({ TableName: 'locks', Item: { name, owner, expiresAt: Date.now() + 30000 }, ${more} }));`;
  const { variants } = cures.storeLease;

  it.each([
    [put("ConditionExpression: 'expiresAt < :now', ExpressionAttributeValues: { ':now': Date.now() }"), variants.dynamodb],
    [
      `const { Item: lease } = await db.send(new GetCommand({ TableName: 'locks', Key: { name } }));
      if (lease.expiresAt > Date.now()) return; ${put('')}`,
      variants.dynamodb,
    ],
    [`${put('')} await pool.query('UPDATE locks SET owner = $1 WHERE expires_at < $2', [owner, new Date()]);`, variants.sql],
    ['await mongo.updateOne({ name, expiresAt: { $lt: new Date() } }, { $set: { owner } });', variants.any],
    ['await mongo.updateOne({ name, expiresAt: { $lt: new Date() } }, { $set: { owner } }, { upsert: true });', '`$$NOW` in MongoDB'],
    ['await prisma.lock.updateMany({ where: { name, expiresAt: { lt: new Date() } }, data: { owner } });', variants.any],
  ])("is left to the store's clock only if it has one: %s", async (body, advice) => {
    const code = `${CLIENTS} export async function acquireLease(name, owner) { ${body} }`;
    expect(await messages('no-wall-clock-lease', code)).toEqual(saying(advice));
  });
});
