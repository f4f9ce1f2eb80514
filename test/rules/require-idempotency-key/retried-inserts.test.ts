import { expect, it } from 'vitest';
import { raised } from '../../support/rules/raised.ts';
import { findingsOf } from '../../support/run-case.ts';

const MODELS = `import mongoose from 'mongoose'; import retry from 'p-retry'; import { DataSource } from 'typeorm';
  const Booking = mongoose.model('Booking', new mongoose.Schema({ room: String, guest: Object }));
  const Guest = mongoose.model('Guest', new mongoose.Schema({ email: { type: String, unique: true } }));
  const visits = new DataSource({ type: 'postgres' }).getRepository('visits');`;
const ASKED = ['retried-write'];

it.each([
  ['a document of unresolved data', 'await retry(() => new Booking(body).save());', ASKED],
  ['an entity of unresolved data', 'await retry(() => visits.save(visits.create(body)));', ASKED],
  ['a document that is saved by a helper', 'const store = (one) => one.save(); await retry(() => store(new Booking(body)));', ASKED],
  ['an embedded id beside a spread', 'await retry(() => Booking.create({ ...body, guest: { id: body.guest } }));', ASKED],
  ['a document from before the retry', 'const one = new Booking(body); await retry(() => one.save());', []],
  ['an entity from before the retry', 'const one = visits.create(body); await retry(() => visits.save(one));', []],
  ['a loaded document', 'await retry(async () => { const one = await Booking.findById(body.id); await one.save(); });', []],
  ['a given id', 'await retry(() => new Booking({ ...body, _id: body.id }).save());', []],
  ['an assigned id', 'await retry(() => { const one = new Booking(body); one._id = body.id; return one.save(); });', []],
  ['a unique key', 'await retry(() => new Guest({ ...body, email: body.email }).save());', []],
])('asks about a retried insert that may have an id: %s', async (_name, code, expected) => {
  expect(await raised('require-idempotency-key', `${MODELS} app.post('/', async ({ body }) => { ${code} });`)).toEqual(expected);
});

it.each([
  ['github: { id: { type: String, unique: true } }', 0],
  ["'github.id': { type: String, unique: true }", 0],
  ['github: new mongoose.Schema({ id: { type: String, unique: true } })', 0],
  ['github: [{ id: { type: String, unique: true } }]', 0],
  ['github: { id: { type: String, unique: false } }', 1],
  ['github: { id: String }, gitlab: { id: { type: String, unique: true } }', 1],
])('a retried insert of a nested id under the schema `%s` gives %i findings', async (fields, count) => {
  const code = `import mongoose from 'mongoose'; import retry from 'p-retry';
    const Member = mongoose.model('Member', new mongoose.Schema({ name: String, ${fields} }));
    export const join = (name, id) => retry(() => Member.create({ name, github: { id } }));`;
  expect(await findingsOf(new Map([['service.ts', code]]), { rules: ['require-idempotency-key'] })).toHaveLength(count);
});
