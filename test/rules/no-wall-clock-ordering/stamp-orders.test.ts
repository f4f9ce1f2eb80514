import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { answers, check } from '../../support/rules/first-examples.ts';
import { scratch } from '../../support/scratch.ts';

const RULE = 'no-wall-clock-ordering';
const SORT = 'export const arrange = (all) => all.sort((a, b) => a.at - b.at);';
const ORDERS = [
  SORT,
  'function cmp(a, b) { if (a.at < b.at) return -1; return a.at > b.at ? 1 : 0; } export const run = (all) => all.sort(cmp);',
  'const time = (one) => one.at; export const run = (all) => all.toSorted((a, b) => time(a) - time(b));',
  'export const run = (all) => all.sort(({ at: a }, { at: b }) => b - a)[0];',
  "export const run = (all) => _.minBy(all, 'at');",
  'export const compare = (a, b) => a.at - b.at;',
  'export const run = (a, b) => a.at < b.at;',
  'export const run = (all) => all.reduce((max, one) => (one.at > max.at ? one : max));',
  'export function run(all) { let best, time = 0; for (const one of all) if (one.at > time) { time = one.at; best = one; } return best; }',
  'export function run(all) { const last = Math.max(...all.map((one) => one.at)); return all.find((one) => one.at === last); }',
];
const stamped = (fields: string) => (code: string) => `export const make = (id) => ({ ${fields} });\n${code}`;

describe('stamps of several machines', () => {
  answers(
    RULE,
    [
      ...ORDERS.map((code) => ['finding', code] as const),
      ['finding', 'export function run(all) { for (const one of all.sort((a, b) => a.at - b.at)) { console.log(one); execute(one); } }'],
      ['nothing', 'export function run(all) { for (const one of all.sort((a, b) => a.at - b.at)) console.log(one); }'],
      ['nothing', 'export const run = (all) => all.sort((a, b) => a.at - b.at).map((one) => `${one.host}`);'],
      ['nothing', 'export const run = (all) => all.sort((a, b) => b.at - a.at).slice(0, 9);'],
      ['nothing', 'export const run = (all) => all.sort((a, b) => a.seq - b.seq || a.at - b.at);'],
      ['hotspot', 'export const run = (a, b) => (a.seq === b.seq ? a.at < b.at : a.seq < b.seq);'],
      ['nothing', 'export const run = (one) => Date.now() - one.at > 5000;'],
      ['nothing', 'export const run = (a, b) => b.at - a.at;'],
      ['hotspot', 'export const run = (all, id) => all.filter((one) => one.host === id).sort((a, b) => a.at - b.at);'],
      ['hotspot', 'export const run = (last, one) => one.at > last.get(one.host).at;'],
    ],
    stamped('host: id, at: Date.now()'),
  );
  answers(RULE, [
    ['finding', stamped('from: process.env.NODE_ID, at: Date.now()')(SORT)],
    ['finding', `export class Entry { at = Date.now(); constructor(readonly replicaId: string) {} } ${SORT}`],
    ['finding', `class Entry { constructor(node, at) { this.node = node; this.at = at; } } new Entry('a', Date.now()); ${SORT}`],
    ['finding', 'const serverATime = Date.now(), serverBTime = Date.now(); export const first = serverATime < serverBTime;'],
    ['nothing', stamped('host: id, at: Math.max(Date.now(), last + 1)')(SORT)],
    ['hotspot', stamped('host: id, at: Date.now()')(SORT).replaceAll(/\bat\b/g, 'receivedAt')],
  ]);

  it('reports two literals once, as medium', async () => {
    const { findings } = await check(
      RULE,
      `const a = { server: 'eu', time: Date.now() }, b = { server: 'us', time: Date.now() };
      if (a.time < b.time) console.log('a'); else if (a.time > b.time) console.log('b');`,
    );
    expect(findings).toMatchObject([{ messageId: 'order', severity: 'medium' }]);
  });
});

describe('the machine that took the stamp', () => {
  answers(
    RULE,
    [
      ['hotspot', 'workerId: null'],
      ['hotspot', "server: 'api'"],
      ['hotspot', 'host: id.owner'],
      ['hotspot', 'worker: new Worker(id)'],
      ['hotspot', 'host: id, port: 80'],
      ['hotspot', 'region: id'],
      ['finding', 'region: process.env.REGION'],
    ],
    (fields) => stamped(`${fields}, at: Date.now()`)(SORT),
  );
  answers(
    RULE,
    [['finding', 'export const run = (x, y) => [...x, ...y].sort((a, b) => a.at - b.at);']],
    stamped('deviceId: id, at: Date.now()'),
  );
});

describe('a collection that the file fills', () => {
  answers(
    RULE,
    [
      ['hotspot', ''],
      ['finding', "add('a'); add('b');"],
      ['finding', 'export function hear(one) { all.push(one); }'],
    ],
    (code) => `const all = []; export function add(node) { all.push({ node, at: Date.now() }); }
    export const first = () => [...all].sort((a, b) => a.at - b.at)[0]; ${code}`,
  );
  answers(
    RULE,
    [
      ['hotspot', ''],
      ['hotspot', 'keep(one) { this.all.set(1, one); } edit(node) { this.keep({ node, at: Date.now() }); }'],
      ['finding', 'keep(one) { this.all.set(1, one); } edit(node, to) { to.keep({ node, at: Date.now() }); }'],
      ['finding', 'hear(one) { this.all.set(one.node, one); }'],
    ],
    (code) => `export class Run { all = new Map(); add(node) { this.all.set(node, { node, at: Date.now() }); }
    first() { return Array.from(this.all.values()).reduce((a, b) => (a.at < b.at ? a : b)); } ${code} }`,
  );
});

describe('evictions and listings', () => {
  it.each([
    [0, 'if (all.length > 5) { all.sort((a, b) => a.at - b.at); all.shift(); }'],
    [1, 'if (all.length > 5) { all.sort((a, b) => a.at - b.at); execute(all.shift()); }'],
    [0, 'all.kept = all.kept.sort((a, b) => b.at - a.at).slice(0, 5);'],
    [1, 'all.kept = all.kept.sort((a, b) => b.at - a.at).slice(0, 1);'],
    [0, 'return all.sort((a, b) => (a.at < b.at ? 1 : -1));'],
    [0, 'return all.sort((a, b) => { if (a.at > b.at) return -1; return 1; });'],
    [1, 'return all.sort((a, b) => (b.at < a.at ? 1 : -1));'],
    [0, 'res.json(paginate(all.sort((a, b) => b.at - a.at)));'],
    [1, 'res.json(fold(all.sort((a, b) => a.at - b.at)));'],
  ])('gives %i findings for %s', async (count, code) => {
    const { findings } = await check(RULE, stamped('host: id, at: Date.now()')(`export function run(all, res) { ${code} }`));
    expect(findings).toHaveLength(count);
  });
});

describe('a hybrid clock under any name', () => {
  it.each([
    [0, 'now > last.at'],
    [1, 'last.done'],
  ])('gives %i findings if the count restarts on %s', async (count, test) => {
    const tick = `export function tick(node, last) { const now = Date.now(); return ${test} ? { node, at: now, n: 0 } : { ...last, n: last.n + 1 }; }`;
    expect((await check(RULE, tick + SORT)).findings).toHaveLength(count);
  });
});

describe('stamps with no machine', () => {
  answers(
    RULE,
    ORDERS.map((code) => ['hotspot', code] as const),
    stamped('id, at: Date.now()'),
  );
  answers(RULE, [['hotspot', 'export const isNewer = (event) => event.timestamp > Date.now();']]);
});

describe('stamps that peers exchange', () => {
  answers(
    RULE,
    [
      ['finding', 'all.push(got); all.sort((a, b) => a.at - b.at);'],
      ['finding', 'return all.findIndex((one) => one.at > got.at);'],
      ['hotspot', 'got.at = Date.now(); all.push(got); all.sort((a, b) => a.at - b.at);'],
      ['hotspot', 'return got.at < state.request.at;'],
    ],
    (code) => `const all = []; export const say = (text) => link.send(JSON.stringify({ text, at: Date.now() }));
    export function hear(raw) { const got = JSON.parse(raw); ${code} }`,
  );
});

describe('a kept stamp against another time', () => {
  answers(
    RULE,
    [
      ['hotspot', 'status.commitTime >= user.wrote'],
      ['hotspot', 'status.asked < asked'],
      ['hotspot', 'joined[user.id] > status.commitTime'],
      ['nothing', 'user.wrote < status.cutoffTime'],
      ['nothing', 'user.wrote + 500 < status.commitTime'],
    ],
    (code) => `let asked = 0; const joined = {};
    export function note(user) { user.wrote = Date.now(); asked = Date.now(); joined[user.id] = Date.now(); }
    export const run = (user, status) => ${code};`,
  );
});

describe('a log that a store sorts', () => {
  answers(
    RULE,
    [
      ['finding', '{ id }'],
      ['hotspot', '{ host: id }'],
    ],
    (filter) => `export async function add(db, host) { await db.collection('ledger').insertOne({ host, createdAt: new Date() }); }
    export const run = async (db, id, step) => (await db.collection('ledger').find(${filter}).sort({ createdAt: 1 }).toArray()).reduce(step, {});`,
  );
});

describe('the clock as a counter', () => {
  answers(RULE, [
    ['finding', 'export const make = (body) => ({ body, lamport: Date.now() });'],
    ['finding', 'export class Peer { send() { this.logicalClock = Date.now(); } }'],
    ['finding', 'export function tick(vectorClock, id) { vectorClock[id] = Date.now(); }'],
    ['finding', 'export class LamportClock { tick() { return Date.now(); } }'],
    ['finding', 'export function nextSequenceNumber() { return Date.now(); }'],
    ['finding', 'export async function add(events) { await events.append({ version: Date.now() }); }'],
    ['finding', 'export function touch(doc) { doc.revision = Date.now(); } export const accepts = (a, b) => a.revision > b.revision;'],
    ['nothing', 'export function touch(doc) { doc.revision = Date.now(); } export const same = (a, b) => a.revision === b.revision;'],
    ['hotspot', 'export class Log { add(command) { this.all.push({ index: Date.now(), command }); } }'],
    ['hotspot', 'export function label() { const seq = Date.now(); return `INV-${seq}`; }'],
    ['finding', 'export function make(body) { const seq = Date.now(); return { seq, body }; }'],
    ['hotspot', 'export const make = (nodeId) => ({ nodeId, order: Date.now() });'],
    ['nothing', 'export function note(sentAtBySeq, seq) { sentAtBySeq[seq] = Date.now(); }'],
    [
      'hotspot',
      'export class Peer { tick() { const now = Date.now(); if (now > this.logicalTime) this.logicalTime = now; else this.n++; } }',
    ],
    ['nothing', 'let seq = Date.now(); export const nextSeq = () => ++seq;'],
    ['nothing', 'export class Peer { send() { this.logicalClock = Math.max(Date.now(), this.logicalClock + 1); } }'],
    ['nothing', 'let last = 0; export function nextSeq() { const now = Date.now(); last = now > last ? now : last + 1; return last; }'],
  ]);

  it('reports a function and its caller once', async () => {
    const { findings } = await check(
      RULE,
      'const nextSeq = () => Date.now(); export const make = (payload) => ({ payload, seq: nextSeq() });',
    );
    expect(findings).toHaveLength(1);
  });
});

describe('a field with many stamps', () => {
  const makers = (...names: string[]) => names.map((name) => `export const ${name} = (id) => ({ host: id, at: Date.now() });`).join('\n');

  it.each([
    ['the nearest three', `${makers('a', 'b', 'c', 'd')}\n${SORT}\n${makers('e', 'f', 'g')}`, [3, 4, 6]],
    [
      'the one in its function first',
      `export function run(all, id) { all.push({ host: id, at: Date.now() });${' '.repeat(400)}\nreturn all.sort((a, b) => a.at - b.at); }
      ${makers('a', 'b', 'c')}`,
      [1, 3, 4],
    ],
  ])('cites %s', async (_, code, lines) => {
    const { findings } = await check(RULE, code);
    expect(findings.map(({ related }) => related.map(({ location }) => location.start.line))).toEqual([lines]);
  });

  it('answers the hotspot at a reading that it does not cite', async () => {
    const code = `export function first(id) { const at = Date.now(); return { host: id, at, position: at }; }\n${makers('a', 'b', 'c')}`;
    expect((await check(RULE, code)).hotspots).toHaveLength(1);
    const { findings, hotspots } = await check(RULE, `${code}\n${SORT}`);
    expect(findings[0].related.map(({ location }) => location.start.line)).toEqual([2, 3, 4]);
    expect(hotspots).toEqual([]);
  });

  it('leaves the finding to an id that is made from a reading that it would not cite', async () => {
    const save = `import Redis from 'ioredis'; const redis = new Redis();
      export async function save(id) { const at = Date.now(); await redis.set('order:' + at, id); return { id: 'order-' + at, host: id, at }; }`;
    const root = scratch({ 'a.ts': `${save}\n${makers('a', 'b', 'c')}\n${SORT}` });
    const { findings } = await analyse({ root, rules: [RULE, 'no-wall-clock-id'] });
    expect(findings.map(({ rule }) => rule)).toEqual(['no-wall-clock-id']);
  });
});
