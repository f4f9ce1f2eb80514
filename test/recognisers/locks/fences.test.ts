import { describe, expect, it } from 'vitest';
import { imports, lockIn, sectionIn } from './support.ts';

const fences = (body: string, others: Readonly<Record<string, string>> = {}, before = '') =>
  sectionIn(body, others, before).effects.map(({ fence }) => fence);

describe('a write that its own condition guards', () => {
  it.each([
    [
      'a version in SQL',
      `await pool.query('UPDATE w SET b = $1, version = version + 1 WHERE id = $2 AND version = $3', [amount, id, 1]);`,
      'version',
    ],
    [
      'a field that the update itself changes',
      `await jobs.updateOne({ _id: id, pending: true }, { $set: { pending: false } });`,
      'version',
    ],
    [
      'a column that the statement itself changes',
      `await pool.query('UPDATE t SET taken_by = $1 WHERE id = $2 AND taken_by IS NULL', [amount, id]);`,
      'version',
    ],
    [
      'a query builder that tests the column it changes',
      `await db('t').where({ id }).whereNull('taken_by').update({ taken_by: amount });`,
      'version',
    ],
    ['a raw SQL condition on the changed column', `await db('t').where('taken_by IS NULL').update({ taken_by: amount });`, 'version'],
    [
      'a Prisma condition on the changed field',
      `await prisma.seat.updateMany({ where: { id, AND: [{ guest: null }] }, data: { guest: amount } });`,
      'version',
    ],
    [
      'a check of modifiedCount',
      `const { modifiedCount } = await jobs.updateMany({ hash: id }, { $set: { pending: false } }); if (modifiedCount === 0) throw new Error('late');`,
      'version',
    ],
    ['an If-Match header in a variable', `const headers = { 'If-Match': id }; await api.put('/x', { amount }, { headers });`, 'token'],
    ['a fencing token', `await api.post('/x', { amount, fencingToken: id });`, 'token'],
    ['an idempotency key', `await api.post('/charges', { amount }, { headers: { 'Idempotency-Key': id } });`, 'unique'],
  ])('is fenced by %s', (_name, body, fence) => {
    expect(fences(body)).toEqual([fence]);
  });

  it.each([
    ['an id alone', `await jobs.updateOne({ _id: id }, { $set: { pending: false } });`],
    ['the same value on both sides', `await jobs.updateOne({ hash: id }, { $set: { hash: id, pending: false } });`],
    [
      'a modifiedCount check after $push',
      `const { modifiedCount } = await jobs.updateOne({ _id: id }, { $push: { seen: amount } }); if (modifiedCount === 0) throw new Error('none');`,
    ],
    ['a body without a key', `await api.post('/x', { amount });`],
  ])('%s guards nothing', (_name, body) => {
    expect(fences(body)).toEqual(['none']);
  });
});

describe('a duplicate insert', () => {
  const schema = (options: string) => `
    const schema = new mongoose.Schema({ hash: { type: String${options} } });
    export const Payment = mongoose.model('Payment', schema);`;

  it.each([
    ['a unique field', schema(', unique: true'), `await Payment.create({ hash: id });`],
    ['a unique index', `${schema('')}\nschema.index({ hash: 1 }, { unique: true });`, `await new Payment({ hash: id }).save();`],
    [
      'a handler for the duplicate error',
      '',
      `try { await pool.query('INSERT INTO p (id) VALUES ($1)', [id]); } catch (error) { if (error.code !== '23505') throw error; }`,
    ],
    ['an insert that skips', '', `await prisma.payment.createMany({ data: [{ id }], skipDuplicates: true });`],
    ['a clause of the builder', '', `await db('p').insert({ id }).onConflict('id').ignore();`],
  ])('is refused: %s', (_name, before, body) => {
    expect(fences(body, {}, before)).toEqual(['unique']);
  });

  it.each([
    ['an index that is not unique', `${schema('')}\nschema.index({ hash: 1 });`, `await Payment.create({ hash: id });`],
    [
      'an update of a model with a unique field',
      schema(', unique: true'),
      `await Payment.updateOne({ hash: id }, { $inc: { total: amount } });`,
    ],
    [
      'a catch that only logs',
      '',
      `try { await pool.query('INSERT INTO p (id) VALUES ($1)', [id]); } catch (error) { console.error(error); }`,
    ],
  ])('is not refused: %s', (_name, before, body) => {
    expect(fences(body, {}, before)).toEqual(['none']);
  });
});

describe('an entity that is read, changed and saved', () => {
  const account = (options = '') => `const Account = mongoose.model('Account', new mongoose.Schema({ balance: Number }${options}));`;
  const saved = (body: string, before = account()) =>
    sectionIn(body, {}, before).effects.map(({ effect, undoesNewer, fence }) => [effect, undoesNewer === true, fence]);

  it.each([
    ['a field is incremented', `const one = await Account.findById(id); one.balance += amount; await one.save();`],
    ['a field is computed from its old value', `const one = await Account.findById(id); one.balance = one.balance * 2; await one.save();`],
    ['a state field is set', `const one = await Account.findById(id); one.state = 'paid'; await one.save();`],
  ])('undoes a newer state: %s', (_name, body) => {
    expect(saved(body)).toEqual([['idempotent', true, 'none']]);
  });

  it.each([
    ['a field is set to an argument', `const one = await Account.findById(id); one.limit = amount; await one.save();`, undefined],
    ['no field is changed', `const one = await Account.findById(id); await one.save();`, undefined],
    [
      'the entity is new and has an explicit id',
      `const one = new Account({ _id: id }); one.balance += amount; await one.save();`,
      undefined,
    ],
  ])('is a plain overwrite: %s', (_name, body, before) => {
    expect(saved(body, before)).toEqual([[expect.anything(), false, 'none']]);
  });

  it('is fenced by optimistic concurrency', () => {
    const body = `const one = await Account.findById(id); one.balance += amount; await one.save();`;
    expect(saved(body, account(', { optimisticConcurrency: true }'))).toEqual([['idempotent', true, 'version']]);
  });

  it('counts as a non-idempotent write if the entity is new', () => {
    expect(saved(`const one = new Account({}); one.balance += amount; await one.save();`).map(([effect]) => effect)).toEqual(['write']);
  });
});

describe('a write after a conditional update', () => {
  const claim = `const { rowCount } = await pool.query("UPDATE t SET state = 'sent' WHERE id = $1 AND state = 'open'", [id]);`;
  const send = `await api.post('/mails', { amount });`;

  it('is protected when the row count of the update is checked', () => {
    expect(fences(`${claim} if (rowCount === 0) return; ${send}`)).toEqual(['version', 'earlier-check']);
  });

  it('is not protected when the result is ignored', () => {
    expect(fences(`await pool.query("UPDATE t SET state = 'sent' WHERE id = $1 AND state = 'open'", [id]); ${send}`)).toEqual([
      'version',
      'none',
    ]);
  });

  it('is not protected when a path skips that write', () => {
    expect(fences(`if (amount > 1) { ${claim} if (rowCount === 0) return; } ${send}`)).toEqual(['version', 'none']);
  });

  it('is protected across functions', () => {
    const store = `import { Pool } from 'pg'; const pool = new Pool({});
      export async function claim(id: string) { try { ${claim} return rowCount === 1; } catch (error) { return error; } }`;
    expect(fences(`if (!(await claim(id))) return; ${send}`, { 'store.ts': store }, `import { claim } from './store';`)).toEqual([
      'version',
      'earlier-check',
    ]);
  });
});

describe('the abort signal of a lock', () => {
  const look = `if (signal.aborted) throw signal.error;`;
  const write = `await pool.query('INSERT INTO bookings (amount) VALUES ($1)', [amount]);`;

  it.each([
    ['a check right before the write fences it', `${look} ${write}`, 'signal-checked'],
    [
      'a check followed by reads fences the write',
      `${look} const { data } = await api.get('/price'); await pool.query('SELECT 1 FROM prices'); ${write}`,
      'signal-checked',
    ],
    ['an unresolved call after the check makes the fence unknown', `${look} await elsewhere(id); ${write}`, 'unknown'],
    [
      'a read of the written table and an unresolved call after the check leave the write unfenced',
      `${look} await pool.query('SELECT amount FROM bookings'); await elsewhere(id); ${write}`,
      'none',
    ],
    [
      'a read of another table and an unresolved call after the check make the fence unknown',
      `${look} await pool.query('SELECT amount FROM prices'); await elsewhere(id); ${write}`,
      'unknown',
    ],
    ['a write without a check is unfenced', write, 'none'],
  ])('%s', (_name, body, fence) => {
    expect(fences(body, {}, `import { elsewhere } from 'elsewhere';`)).toEqual([fence]);
  });

  it('can be checked in a function that receives it', () => {
    const steps = `const steps = async ({ signal, amount }) => { ${look} ${write} };`;
    expect(fences(`await steps({ signal, amount });`, {}, steps)).toEqual(['signal-checked']);
  });
});

describe('a transaction inside a critical section', () => {
  const body = (options: string, lock = '') =>
    `await prisma.$transaction(async (tx) => { ${lock} await tx.booking.create({ data: { amount } }); }${options});`;

  it('fences its writes if it locks rows or is serialisable', () => {
    expect(fences(body(", { isolationLevel: 'Serializable' }"))).toEqual(['same-transaction']);
    expect(fences(body('', 'await tx.room.findFirst({ where: { id }, lock: true });'))).toEqual(['same-transaction']);
  });

  it('does not fence its writes with default options', () => {
    expect(fences(body(''))).toEqual(['none']);
  });
});

describe('a lock that ends with its transaction', () => {
  const locked = (write: string, params = '', before = '') => `${imports}${before}
    export const run = (${params}amount: number) => db.transaction(async (trx) => { await trx.raw('SELECT pg_advisory_xact_lock(?)', [1]); ${write} });`;
  const only = (text: string) => lockIn(text).section.effects.map(({ fence }) => fence);

  it('fences writes on its connection, also in callees', () => {
    const repository = `const save = (conn: knex.Knex, amount: number) => conn('t').insert({ amount });`;
    expect(only(locked(`await trx('t').insert({ amount });`))).toEqual(['same-transaction']);
    expect(only(locked(`await db('t').transacting(trx).insert({ amount });`))).toEqual(['same-transaction']);
    expect(only(locked(`await save(trx, amount);`, '', repository))).toEqual(['same-transaction']);
  });

  it('does not fence writes on another connection', () => {
    expect(only(locked(`await db('t').insert({ amount });`))).toEqual(['none']);
  });

  it('is unknown for an unresolved connection and for other services', () => {
    expect(only(locked(`await other('t').insert({ amount });`, 'other: knex.Knex, '))).toEqual(['unknown']);
    expect(only(locked(`await api.post('/x', { amount });`))).toEqual(['unknown']);
  });
});

describe('a lease that is extended right before the write', () => {
  it('counts as a check of the signal', () => {
    const text = (before: string) =>
      `${imports}export const f = async (id: string) => { const lock = await redlock.acquire([id], 1000); try { await api.get('/x'); ${before} await api.post('/x', { amount: 1 }); } finally { await lock.release(); } };`;
    expect(lockIn(text('await lock.extend(1000);')).section.effects).toMatchObject([{ fence: 'signal-checked' }]);
    expect(lockIn(text('')).section.effects).toMatchObject([{ fence: 'none' }]);
  });
});
