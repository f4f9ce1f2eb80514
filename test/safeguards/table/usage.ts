import type { Safeguard } from '../safeguard.ts';

function route(setUp: string, body: string) {
  return `
    import express from 'express';
    ${setUp}
    express().get('/stock', async (req, res) => {
      ${body}
    });`;
}

const BREAKER = `
  import CircuitBreaker from 'opossum';
  const load = (id: string) => fetch(process.env.STOCK_URL + id);`;

export const usage: readonly Safeguard[] = [
  {
    rule: 'no-inert-breaker',
    reason: 'it counts failures and can close again',
    code: `
      import axios from 'axios';
      import CircuitBreaker from 'opossum';
      import { decide } from '@shop/policy';
      async function load(url: string) { return await axios.get(url); }
      export const breaker = new CircuitBreaker(load, {
        timeout: 3000, errorThresholdPercentage: 50, resetTimeout: 10_000, errorFilter: (error) => error.response?.status < 500,
      });`,
    twins: [
      { fault: 'ineffective value', replace: { ': 50,': ': 100,' }, verdict: 'breaks' },
      { fault: 'ineffective value', replace: { '10_000': 'Infinity' }, verdict: 'breaks' },
      { fault: 'ineffective value', replace: { '3000': 'false' }, verdict: 'breaks' },
      { fault: 'never read', replace: { '(error) =>': 'async (error) =>' }, verdict: 'breaks' },
      {
        fault: 'never read',
        replace: { 'return await axios.get(url);': 'try { return await axios.get(url); } catch { return null; }' },
        verdict: 'breaks',
      },
      { fault: 'never read', replace: { 'axios.get(url)': 'axios.get(url).catch(() => null)' }, verdict: 'breaks' },
      { fault: 'never read', replace: { 'return await axios': 'axios' }, verdict: 'unknown' },
      { fault: 'inverted', replace: { '< 500': '>= 500' }, verdict: 'unknown' },
      { fault: 'unresolved', replace: { 'error.response?.status < 500': 'decide(error)' }, verdict: 'unknown' },
    ],
  },
  {
    rule: 'no-one-shot-watch',
    reason: 'the watch is resumed, or the process exits',
    code: `
      import zookeeper from 'node-zookeeper-client';
      const client = zookeeper.createClient(process.env.ZK);
      function watch() {
        client.getData('/config', () => watch(), (error, data) => console.log(data)); // site
      }
      watch();`,
    twins: [
      { fault: 'never read', replace: { '() => watch()': '() => watch' }, verdict: 'breaks' },
      {
        fault: 'never changed',
        replace: { '() => watch()': "() => client.getData('/config', (error, data) => console.log(data))" },
        verdict: 'breaks',
      },
      {
        fault: 'another key',
        replace: {
          '() => watch()': '() => watchFlags()',
          'function watch() {': "function watchFlags() { client.getData('/flags', watchFlags, console.log); }\nfunction watch() {",
        },
        verdict: 'breaks',
      },
    ],
  },
  {
    rule: 'no-pinned-dns',
    reason: 'the name is resolved again',
    code: `
      import { lookup } from 'node:dns/promises';
      import axios from 'axios';
      let host;
      async function refresh() { host = (await lookup('stock.internal')).address; }
      await refresh();
      setInterval(refresh, 30_000);
      export const read = () => axios.get('http://' + host);`,
    twins: [
      { fault: 'never changed', replace: { setInterval: 'setTimeout' }, verdict: 'unknown' },
      { fault: 'never changed', replace: { 'host = (': 'host ??= (' }, verdict: 'unknown' },
      { fault: 'never changed', replace: { '{ host =': '{ if (host) return; host =' }, verdict: 'unknown' },
      {
        fault: 'never read',
        replace: {
          "export const read = () => axios.get('http://' + host)": "export const api = axios.create({ baseURL: 'http://' + host })",
        },
        verdict: 'unknown',
      },
    ],
  },
  {
    rule: 'no-stale-coordination-read',
    reason: 'no setting sends the read to a replica',
    code: `
      import { DynamoDBDocumentClient, GetCommand } from '@aws-sdk/lib-dynamodb';
      export async function leads(db: DynamoDBDocumentClient, me: string) {
        const { Item } = await db.send(new GetCommand({ TableName: 'leader', Key: { id: 'leader' }, ConsistentRead: true }));
        if (Item.owner === me) console.log('leading');
      }`,
    twins: [
      { fault: 'inverted', replace: { true: 'false' }, verdict: 'breaks' },
      { fault: 'another key', replace: { ConsistentRead: 'consistentRead' }, verdict: 'breaks' },
      { fault: 'in the payload', replace: { ' }, ConsistentRead: true': ', ConsistentRead: true }' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-deregistration',
    reason: 'the instance is removed on SIGTERM',
    code: `
      import Consul from 'consul';
      const consul = new Consul();
      await consul.agent.service.register({ name: 'stock', id: 'stock-1', check: { ttl: '10s' } });
      process.on('SIGTERM', async () => {
        await consul.agent.service.deregister('stock-1');
        process.exit(0);
      });`,
    twins: [
      { fault: 'another key', replace: { SIGTERM: 'SIGINT' }, verdict: 'breaks' },
      { fault: 'another key', replace: { "deregister('stock-1')": "deregister('stock')" }, verdict: 'unknown' },
      { fault: 'too late', replace: { 'await consul.agent.service.deregister': 'consul.agent.service.deregister' }, verdict: 'unknown' },
      { fault: 'too late', replace: { 'process.exit(0);': '', 'async () => {': 'async () => { process.exit(0);' }, verdict: 'unknown' },
    ],
  },
  {
    rule: 'require-healthy-discovery',
    reason: 'failing instances are left out',
    code: `
      import Consul from 'consul';
      const consul = new Consul();
      export async function read() {
        const all = await consul.health.service({ service: 'stock' });
        const up = all.filter((one) => one.Checks.every((check) => check.Status === 'passing'));
        return fetch('http://' + up[0].Service.Address);
      }`,
    twins: [
      { fault: 'inverted', replace: { '===': '!==' }, verdict: 'unknown' },
      { fault: 'inverted', replace: { every: 'some' }, verdict: 'unknown' },
      { fault: 'never read', replace: { 'up[0]': 'all[0]' }, verdict: 'unknown' },
      { fault: 'another key', replace: { "Checks.every((check) => check.Status === 'passing')": 'Service.ID' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-response-check',
    reason: 'its status is read',
    code: `
      export async function read(url: string) {
        const response = await fetch(url);
        if (!response.ok) throw new Error('failed');
        return response.json();
      }`,
    twins: [
      { fault: 'never read', replace: { "if (!response.ok) throw new Error('failed')": 'const { ok } = response' }, verdict: 'unknown' },
      {
        fault: 'never read',
        replace: { "if (!response.ok) throw new Error('failed')": 'console.log(response.status)' },
        verdict: 'unknown',
      },
      { fault: 'never read', replace: { 'throw new Error': 'console.warn' }, verdict: 'unknown' },
      { fault: 'never read', replace: { 'throw new': 'new' }, verdict: 'unknown' },
      { fault: 'inverted', replace: { '!response.ok': 'response.ok' }, verdict: 'unknown' },
      { fault: 'ineffective value', replace: { 'response.ok': 'response.status' }, verdict: 'unknown' },
    ],
  },
  {
    rule: 'no-unbounded-read',
    reason: 'it has a limit, or is read in parts',
    code: route(
      "import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();",
      'res.json(await db.order.findMany({ take: 100 }));',
    ),
    twins: [
      { fault: 'ineffective value', replace: { '100': 'undefined' }, verdict: 'unknown' },
      { fault: 'in the payload', replace: { 'take: 100': 'include: { lines: { take: 100 } }' }, verdict: 'unknown' },
      { fault: 'only on some paths', replace: { '100': 'req.query.all ? undefined : 100' }, verdict: 'unknown' },
      {
        fault: 'too late',
        replace: { 'await db.order.findMany({ take: 100 })': '(await db.order.findMany()).slice(0, 100)' },
        verdict: 'breaks',
      },
    ],
  },
  {
    rule: 'no-unbounded-read',
    reason: 'it has a limit, or is read in parts',
    code: route(
      "import { MongoClient } from 'mongodb'; const orders = new MongoClient(process.env.MONGO_URL).db().collection('orders');",
      'res.json(await orders.find({}).limit(100).toArray());',
    ),
    twins: [
      { fault: 'ineffective value', replace: { '100': '0' }, verdict: 'unknown' },
      { fault: 'another key', replace: { limit: 'batchSize' }, verdict: 'unknown' },
      { fault: 'another key', replace: { limit: 'skip' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'it is stored',
    code: route(`${BREAKER} let breaker;`, 'breaker ??= new CircuitBreaker(load); res.json(await breaker.fire(req.query.id));'),
    twins: [{ fault: 'never read', replace: { '??=': '=' }, verdict: 'unknown' }],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'it is stored',
    code: route(
      `${BREAKER} const breakers = new Map();`,
      "if (!breakers.has('stock')) breakers.set('stock', new CircuitBreaker(load)); res.json(await breakers.get('stock').fire(req.query.id));",
    ),
    twins: [
      { fault: 'never read', replace: { "if (!breakers.has('stock')) ": '' }, verdict: 'unknown' },
      {
        fault: 'never read',
        replace: { 'const breakers = new Map();': '', 'if (': 'const breakers = new Map(); if (' },
        verdict: 'unknown',
      },
    ],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'it is returned to the caller',
    code: route(
      `${BREAKER} const create = () => new CircuitBreaker(load); const breaker = create();`,
      'res.json(await breaker.fire(req.query.id));',
    ),
    twins: [{ fault: 'never read', replace: { 'breaker.fire': 'create().fire' }, verdict: 'unknown' }],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'it guards several calls',
    code: route(
      "import pLimit from 'p-limit';",
      'const limit = pLimit(4); res.json(await Promise.all(req.body.urls.map((url) => limit(() => fetch(url)))));',
    ),
    twins: [{ fault: 'never read', replace: { 'const limit = pLimit(4);': '', 'limit(()': 'pLimit(4)(()' }, verdict: 'breaks' }],
  },
  {
    rule: 'no-per-call-resilience',
    reason: /^its state is shared by (?:datastore|connection|state)$/,
    code: route(
      "import Bottleneck from 'bottleneck';",
      "const limiter = new Bottleneck({ id: 'stock', maxConcurrent: 4, datastore: 'ioredis' }); res.json(await limiter.schedule(() => fetch(req.body.url)));",
    ),
    twins: [{ fault: 'ineffective value', replace: { ioredis: 'local' }, verdict: 'breaks' }],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'it connects only once',
    code: route(
      "import mongoose from 'mongoose';",
      'if (mongoose.connection.readyState !== 1) await mongoose.connect(process.env.MONGO_URL); res.end();',
    ),
    twins: [{ fault: 'inverted', replace: { '!==': '===' }, verdict: 'unknown' }],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'the function runs once, or only until its result is cached',
    code: route(
      "import { Pool } from 'pg'; let settings; async function load() { const pool = new Pool(); const { rows } = await pool.query('SELECT * FROM settings'); return rows; }",
      'settings ??= await load(); res.json(settings);',
    ),
    twins: [
      {
        fault: 'never changed',
        replace: { 'settings ??= await load(); res.json(settings);': 'res.json(settings ?? (await load()));' },
        verdict: 'breaks',
      },
    ],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'its result is stored',
    code: route(
      "import mongoose from 'mongoose'; let users;",
      "if (!users) { const db = mongoose.createConnection(process.env.MONGO_URL); users = db.model('users'); } res.json(await users.findOne());",
    ),
    twins: [{ fault: 'never read', replace: { 'if (!users) ': '' }, verdict: 'unknown' }],
  },
  {
    rule: 'no-per-call-resilience',
    reason: 'it stays open for a subscriber',
    noTwin: 'A subscriber needs a connection of its own. This is an exemption, not a safeguard.',
  },
];
