import { describe, expect, test } from 'vitest';
import { sitesOf } from '../../src/recognisers/index.ts';
import { programOf } from '../support/program.ts';

const services = `
import axios from 'axios';
import { PrismaClient } from '@prisma/client';
import { lookUp, traced } from '@acme/runtime';
const prisma = new PrismaClient();
const charge = () => axios.post('https://pay.example.com/charges');
interface Gateway { charge(): Promise<unknown> }
class Cards implements Gateway { charge() { return charge(); } }
`;

/** Whether the work in `TX{…}`, done in a transaction, is seen to lead to the request. */
function reaches(code: string): boolean {
  const text = services + code.replace(/TX\{(.*?)\}/, 'prisma.$$transaction(async (tx) => { await $1; })');
  const { transactions } = sitesOf(programOf({ 'a.ts': text }), 'a.ts');
  expect(transactions).toHaveLength(1);
  return transactions.some(({ calls }) => calls.length > 0);
}

const events = `import { OnEvent } from '@nestjs/event-emitter'; class Billing { @OnEvent('ordered') bill() { return charge(); } }`;
const commands = `import { CommandHandler } from '@nestjs/cqrs'; class Pay {} class Note {} @CommandHandler(Pay) class Paying { execute() { return charge(); } }`;
const awilix = `import { asClass } from 'awilix'; class Orders { constructor({ cards }) { this.cards = cards; } place() { TX{this.cards.charge()} } }`;

describe('a call in a transaction is followed to the request', () => {
  test.each([
    ['through a return type', `function gateway(): Gateway { return lookUp('cards'); } TX{gateway().charge()}`],
    ['through a type assertion', `function f(request) { TX{(request.gateway as Cards).charge()} }`],
    [
      'through an inherited interface member',
      `interface Base { cards: Cards } interface Context extends Base { id: string } function f(context: Context) { TX{context.cards.charge()} }`,
    ],
    [
      'into a class that implements a derived interface',
      `interface Till { pay(): void } interface Smart extends Till { id: string } class Shop implements Smart { pay() { return charge(); } } function f(till: Till) { TX{till.pay()} }`,
    ],
    ['through an indexed access type', `interface Context { cards: Cards } function f(cards: Context['cards']) { TX{cards.charge()} }`],
    [
      'through the ReturnType of a factory',
      `const create = () => ({ charge }); function f(made: ReturnType<typeof create>) { TX{made.charge()} }`,
    ],
    [
      'through the result of a declared method',
      `interface Banks { of(id: string): Cards } function f(banks: Banks) { TX{banks.of('a').charge()} }`,
    ],
    [
      'through the signature of a callback',
      `function on(handle: (cards: Cards) => void) { lookUp(handle); } on((cards) => TX{cards.charge()});`,
    ],
    [
      'through a method parameter typed by the interface of its object',
      `interface Job { run(cards: Cards): void } const job: Job = { run(cards) { TX{cards.charge()} } };`,
    ],
    [
      'through the argument that a project helper passes to its callback',
      `const within = (work) => work({ cards: new Cards() }); within(({ cards }) => TX{cards.charge()});`,
    ],
    [
      'into a literal that implements an interface',
      `interface Till { pay(): void } function till(): Till { return { pay: charge }; } function f(one: Till) { TX{one.pay()} }`,
    ],
    ['through this in a literal', `const till = { charge, pay() { TX{this.charge()} } };`],
    ['out of a typed map', `class A { all = new Map<string, Gateway>(); f(id) { TX{this.all.get(id).charge()} } }`],
    ['out of a typed list', `function f(all: Gateway[]) { TX{all.find(Boolean).charge()} }`],
    ['out of Promise.all', `const [cards] = await Promise.all([new Cards()]); TX{cards.charge()}`],
    [
      'into the second of two services',
      `class Cash { charge() {} } function f(box, cash) { TX{(cash ? box.get(Cash) : box.get(Cards)).charge()} }`,
    ],
    ['out of a container, by class', `import { container } from 'tsyringe'; TX{container.resolve(Cards).charge()}`],
    ['out of a container, by type', `function f(container) { TX{container.get<Gateway>('gateway').charge()} }`],
    ['out of a container, by name', `${awilix} lookUp({ cards: asClass(Cards).singleton(), orders: asClass(Orders) });`],
    ['through a memoiser', `import { cache } from 'react'; const pay = cache((id) => charge()); TX{pay(1)}`],
    ['through a tracer', `const pay = traced('pay', charge); TX{pay()}`],
    ['into a function passed to map by name', `function f(ids) { TX{Promise.all(ids.map(charge))} }`],
    ['into a table of functions', `const ways = { card: charge, wallet: () => charge() }; function f(way) { TX{ways[way]()} }`],
    ['into the handler of an event', `${events} function f(bus) { TX{bus.emitAsync('ordered')} }`],
    ['into the handler of a command', `${commands} function f(bus) { TX{bus.execute(new Pay())} }`],
    [
      'into an upload stream whose completion is awaited',
      `import { v2 } from 'cloudinary'; const upload = (file) => new Promise((done) => { const out = v2.uploader.upload_stream({}, done); file.pipe(out); }); TX{upload(lookUp())}`,
    ],
  ])('%s', (_, code) => {
    expect(reaches(code)).toBe(true);
  });
});

describe('a call in a transaction is not linked to the request', () => {
  test.each([
    ['in a class that is not registered in the container', `${awilix} lookUp({ cards: asClass(Cards) });`],
    ['through an emit that does not await its handlers', `${events} function f(bus) { TX{bus.emit('ordered')} }`],
    ['through an event with a different name', `${events} function f(bus) { TX{bus.emitAsync('viewed')} }`],
    ['through a command of a different class', `${commands} function f(bus) { TX{bus.execute(new Note())} }`],
    ['through an unresolved wrapper', `const pay = lookUp(charge); TX{pay()}`],
    [
      'through a table in which most functions make no remote call',
      `const ways = { card: charge, cash: () => 1, gift: () => 2 }; function f(way) { TX{ways[way]()} }`,
    ],
    ['through a parameter typed as typeof an object', `const real = { charge }; function f(given: typeof real) { TX{given.charge()} }`],
    ['through a memoised function without arguments', `import { memoize } from 'lodash'; const ready = memoize(charge); TX{ready()}`],
    [
      'through member types that refer to each other',
      `interface A { v: Item['v'] } interface B { v: Item['v'] } type Item = A | B; function f(item: Item) { TX{item.v.charge()} }`,
    ],
    [
      'in interfaces that extend each other',
      `interface A extends B { a: 1 } interface B extends A { b: 1 } function f(a: A) { TX{a.charge()} }`,
    ],
    [
      'through self-referential types',
      `type A = Record<string, A> | A['a']; function g(): ReturnType<typeof g> { return lookUp(); } function f(a: A) { TX{a.a.charge(g().charge())} }`,
    ],
    [
      'through a function whose return type refers to itself',
      `function g(one: ReturnType<typeof g>) { return one; } function f(a: ReturnType<typeof g>) { TX{a.charge()} }`,
    ],
  ])('%s', (_, code) => {
    expect(reaches(code)).toBe(false);
  });
});
