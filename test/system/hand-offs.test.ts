import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const POST = `await fetch('https://carrier.example.com/shipments', { method: 'POST', body: JSON.stringify(event) });`;
const HANDLER = `export async function handler(event) { ${POST} }`;
const PACKAGE = JSON.stringify({ name: 'shop' });

async function reviewOf(files: Readonly<Record<string, string>>): Promise<Review> {
  const root = scratch({ 'package.json': PACKAGE, ...files });
  return JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
}

function rowsOf({ workers = [] }: Review): readonly string[] {
  return workers.map(({ kind, name, driver, attempts }) => [kind, name, driver[0]?.text, attempts[0]?.text].join(' | ')).sort();
}

function entriesOf({ services }: Review): readonly string[] {
  return services.flatMap(({ entryPoints }) => entryPoints.map(({ name }) => name));
}

describe('a Firebase trigger', () => {
  const project = (trigger: string): Record<string, string> => ({
    'firebase.json': JSON.stringify({ functions: { source: 'functions' } }),
    'functions/package.json': JSON.stringify({ name: 'functions', dependencies: { 'firebase-functions': '^6.0.0' } }),
    'functions/src/index.ts': `import * as v1 from 'firebase-functions/v1'; import { onTaskDispatched } from 'firebase-functions/v2/tasks';
      import { onDocumentWritten } from 'firebase-functions/v2/firestore'; import { Pool } from 'pg'; const pool = new Pool();
      export const work = ${trigger}async (event) => { await pool.query('UPDATE accounts SET balance = balance + $1', [event.data]); ${POST} });`,
  });

  it.each([
    ['onTaskDispatched({ retryConfig: { maxAttempts: 6 } }, ', 'at most 6', true],
    ['onTaskDispatched(', 'at most 3 (default of Firebase)', true],
    ['v1.tasks.taskQueue({ retryConfig: { maxAttempts: 1 } }).onDispatch(', '1', false],
    [`onDocumentWritten('parcels/{id}', `, 'Firebase decides', true],
    [`onDocumentWritten({ document: 'parcels/{id}', retry: false }, `, 'Firebase decides', true],
    [`onDocumentWritten({ document: 'parcels/{id}', retry: true }, `, 'Firebase decides', true],
    [`v1.runWith({ failurePolicy: true }).firestore.document('parcels/{id}').onWrite(`, 'Firebase decides', true],
  ])('%s… is a worker with its attempts', async (trigger, attempts, mayRepeat) => {
    expect((await reviewOf(project(trigger))).workers).toMatchObject([{ kind: 'consumer', attempts: [{ text: attempts }] }]);
    const { findings, hotspots = [] } = await checkJson(scratch(project(trigger)), '--preset', 'all', '--show', 'hotspots');
    expect([...findings, ...hotspots].some(({ rule }) => rule === 'require-idempotency-key')).toBe(mayRepeat);
  });
});

describe('a Lambda function', () => {
  const lambda = (name: string, more = ''): string =>
    `  ${name}: { Type: 'AWS::Serverless::Function', Properties: { Runtime: nodejs20.x, Handler: ${name.toLowerCase()}.handler${more} } }`;
  const sam = (...resources: string[]): Record<string, string> => ({
    'template.yaml': ['Resources:', ...resources].join('\n'),
    'pack.ts': HANDLER,
    'ship.ts': HANDLER,
  });

  it('with a route and a schedule is both an entry point and a worker', async () => {
    const events = `, Events: { Night: { Type: Schedule }, Web: { Type: Api, Properties: { Path: /pack } } }`;
    const review = await reviewOf({ ...sam(lambda('Pack', events)), 'ship.ts': '' });
    expect(entriesOf(review)).toEqual(['handler', 'handler on a schedule']);
    expect(review.workers).toMatchObject([{ kind: 'schedule' }]);
  });

  it('is a workflow step with the retries of its state', async () => {
    const ship = {
      Resource: 'arn:aws:states:::lambda:invoke',
      Parameters: { FunctionName: '${Ship}' },
      Retry: [{ ErrorEquals: ['States.ALL'] }],
    };
    const definition = { States: { Packing: { Resource: '${Pack}' }, Each: { ItemProcessor: { States: { Shipping: ship } } } } };
    const properties = `{ DefinitionUri: flow.asl.json, DefinitionSubstitutions: { Pack: !GetAtt Pack.Arn, Ship: !Ref Ship } }`;
    const review = await reviewOf({
      ...sam(lambda('Pack'), lambda('Ship'), `  Flow: { Type: 'AWS::Serverless::StateMachine', Properties: ${properties} }`),
      'flow.asl.json': JSON.stringify(definition),
    });
    expect(rowsOf(review)).toEqual(['workflow | Packing | Step Functions | 1', 'workflow | Shipping | Step Functions | at most 4']);
    expect(review.unseenWork).toBeUndefined();
  });

  it('is a step of a state machine of the Serverless Framework', async () => {
    const state = `{ Resource: { 'Fn::GetAtt': [pack, Arn] }, Retry: [{ MaxAttempts: 1 }] }`;
    const review = await reviewOf({
      'serverless.yml': `service: shop\nprovider: { name: aws, runtime: nodejs20.x }\nfunctions: { pack: { handler: pack.handler } }
stepFunctions: { stateMachines: { flow: { definition: { States: { Packing: ${state} } } } } }`,
      'pack.ts': HANDLER,
    });
    expect(rowsOf(review)).toEqual(['workflow | Packing | Step Functions | at most 2']);
  });

  it('is asked about if several have no trigger', async () => {
    expect((await reviewOf(sam(lambda('Pack'), lambda('Ship')))).unseenWork).toMatchObject([
      { what: expect.stringContaining('nothing was seen to start') as string },
    ]);
  });
});

describe('a server of node:http', () => {
  const IMPORTS = `import http, { createServer } from 'node:http'; import https from 'https'; import express from 'express';`;

  it.each([
    [`createServer(async (event, response) => { ${POST} response.end(); })`, ['createServer']],
    [`https.createServer({ key }, async (event, response) => { ${POST} response.end(); })`, ['createServer']],
    ['http.createServer(express())', []],
    ['const app = express(); createServer((request, response) => app(request, response))', []],
    ['createServer()', []],
  ])('%s has the entry points %j', async (server, entries) => {
    expect(entriesOf(await reviewOf({ 'main.ts': `${IMPORTS} ${server}.listen(80, () => console.log('up'));` }))).toEqual(entries);
  });

  it('has its webhook listed, and items 3.4 and 3.8 apply', async () => {
    const review = await reviewOf({
      'main.ts': `${IMPORTS} import { createHmac } from 'node:crypto'; import { Pool } from 'pg'; const pool = new Pool();
      createServer(async (request, response) => {
        if (request.headers['x-signature'] !== createHmac('sha256', secret).update(request.body).digest('hex')) return response.end();
        await pool.query('UPDATE accounts SET balance = balance + $1', [request.body]);
        response.end();
      }).listen(80);`,
    });
    expect(review.workers).toMatchObject([{ kind: 'webhook' }]);
    const verdicts = review.guidelines.flatMap(({ items }) => items).filter(({ id }) => ['3.4', '3.8'].includes(id));
    expect(verdicts.map(({ verdict }) => verdict === 'n/a')).toEqual([false, false]);
  });
});
