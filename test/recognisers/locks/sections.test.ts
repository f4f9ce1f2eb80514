import { describe, expect, it } from 'vitest';
import { sectionIn } from './support.ts';

const before = `const { rows: [given] } = await pool.query('SELECT b FROM w');`;
const undone = (body: string) => sectionIn(body, {}, before).effects.map(({ undoesNewer = false }) => undoesNewer);

describe('a write after the lock has expired', () => {
  it.each([
    [
      'a value that is read and written back',
      `const { rows } = await pool.query('SELECT b FROM w'); await pool.query('UPDATE w SET b = $2 WHERE id = $1', [id, rows[0].b + amount]);`,
      true,
    ],
    [
      'a value that a helper reads and the caller writes back',
      `const load = async () => (await pool.query('SELECT b FROM w')).rows[0]; const row = await load(); await pool.query('UPDATE w SET b = $2 WHERE id = $1', [id, row.b]);`,
      true,
    ],
    [
      'a state change that depends on a read',
      `if (await jobs.findOne({ key: id })) return; await jobs.updateOne({ _id: id }, { $set: { state: 'delayed' } });`,
      true,
    ],
    [
      'a document in a cache that is changed',
      `const text = await redis.get(id); await redis.set(id, JSON.stringify({ ...JSON.parse(text), amount }));`,
      true,
    ],
    ['a response changed and sent back', `const { data } = await api.get('/x'); await api.put('/x', { ...data, amount });`, true],
  ])('can overwrite newer data: %s', (_name, body, expected) => {
    expect(undone(body)).toEqual([expected]);
  });

  it.each([
    [
      'filling a missing cache entry',
      `if (await redis.get(id)) return; const { rows } = await pool.query('SELECT 1 FROM w'); await redis.set(id, JSON.stringify(rows));`,
    ],
    ['a value that the caller passed', `await pool.query('SELECT 1 FROM w'); await pool.query('UPDATE w SET b = $1', [amount]);`],
    [
      'setting a done flag',
      `if ((await jobs.findOne({ _id: id })).done) return; await jobs.updateOne({ _id: id }, { $set: { done: true } });`,
    ],
    ['a deletion', `const { rows } = await pool.query('SELECT id FROM w'); await pool.query('DELETE FROM w WHERE id = $1', [rows[0].id]);`],
    [
      'an update that uses the read value only in WHERE',
      `const { rows } = await pool.query('SELECT id FROM w'); await pool.query('UPDATE w SET b = $1 WHERE id = $2', [amount, rows[0].id]);`,
    ],
    ['a state of another model', `await prisma.account.findMany(); await prisma.seat.update({ where: { id }, data: { state: 'x' } });`],
    ['a state of another table', `await jobs.findOne({ key: id }); await pool.query("UPDATE w SET state = 'x' WHERE id = $1", [id]);`],
  ])('does not count as overwriting newer data: %s', (_name, body) => {
    expect(undone(body)).toEqual([false]);
  });
});

describe('a write that runs only if a row is missing', () => {
  it('is reachable, since a query may return nothing', () => {
    const fill = `import { Schema, model } from 'mongoose'; const Slot = model('Slot', new Schema({ key: String })); async function fill(key: string) { const known = await Slot.findOne({ key }); if (!known) await api.post('/slots', { key }); }`;
    expect(sectionIn('await fill(id);', {}, fill).effects.map(({ callee }) => callee)).toEqual(['api.post']);
  });
});

describe('branches in a function called from a critical section', () => {
  const send = `async function send(kind: string) { switch (kind) { case 'db': return pool.query('INSERT INTO sent (id) VALUES (1)'); case 'file': case 'bank': return api.post('/sent', {}); default: return redis.incr('sent'); } }`;
  const called = (name: string) => sectionIn(`await send(${name});`, {}, send).effects.map(({ callee }) => callee);

  it.each([
    ["'db'", ['pool.query']],
    ["'file'", ['api.post']],
    ["'bank'", ['api.post']],
    ["'other'", ['redis.incr']],
  ])('the argument %s selects only the matching switch case', (name, expected) => {
    expect(called(name)).toEqual(expected);
  });

  it('a write that runs if findOne returns nothing is included', () => {
    const create = `async function create(key: string) { const found = await jobs.findOne({ key }); if (!found) await api.post('/made', { key }); }`;
    expect(sectionIn(`await create(id);`, {}, create).effects.map(({ callee }) => callee)).toEqual(['api.post']);
  });

  it('an unknown argument selects every switch case', () => {
    expect(called('id')).toEqual(['pool.query', 'api.post', 'redis.incr']);
  });
});

describe('the list of effects of a critical section', () => {
  it('is incomplete if an unresolved method is awaited', () => {
    expect(sectionIn(`for (const step of globalThis.steps) await step.run(id);`)).toMatchObject({ effects: [], complete: false });
  });

  it('excludes a handler that is only registered', () => {
    expect(
      sectionIn(
        `redis.on('message', () => { void api.post('/x', { amount }); }); setTimeout(() => { void api.post('/x', { amount }); }, 1000);`,
      ).effects,
    ).toEqual([]);
  });

  it('includes a function that passes itself as a callback', () => {
    expect(sectionIn(`function walk(at: number) { void api.post('/x', { at }); globalThis.visit(walk); } walk(1);`).effects).toMatchObject([
      { callee: 'api.post' },
    ]);
  });

  it('gives an unknown effect to a query that is sent as POST', () => {
    expect(sectionIn(`await api.post('/fees/estimate', { amount });`).effects).toMatchObject([{ effect: 'unknown' }]);
  });

  it('has one entry for a write reached by two call paths', () => {
    const body = `const pay = () => api.post('/x', { amount }); const twice = async (work: () => Promise<unknown>) => { await work(); }; await twice(() => pay()); await pay();`;
    expect(sectionIn(body).effects).toMatchObject([{ effect: 'write', fence: 'none' }]);
  });

  it('excludes logging', () => {
    const body = `const logEvent = () => api.post('/hook', { amount }); await logEvent(); await prisma.auditLog.create({ data: { id } });`;
    expect(sectionIn(body)).toMatchObject({ effects: [] });
  });

  it('excludes issuing a fencing token', () => {
    expect(sectionIn(`const fencingToken = await redis.incr(id); await api.post('/x', { amount, fencingToken });`).effects).toMatchObject([
      { callee: 'api.post', fence: 'token' },
    ]);
  });
});

describe('scripts in a section', () => {
  it('are harmless if they only read, or compare before they write', () => {
    const body = `await redis.eval("return redis.call('ttl', KEYS[1])", 1, id); await redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('set', KEYS[1], ARGV[2]) end", 1, id, 'a', 'b');`;
    expect(sectionIn(body).effects).toEqual([]);
    expect(sectionIn(`await redis.eval("return redis.call('lpush', KEYS[1], ARGV[1])", 1, id, 'a');`).effects).toMatchObject([
      { effect: 'unknown' },
    ]);
  });
});
