/** Programs whose variables or fields are written from each other in a ring. */
import * as fc from 'fast-check';

/** Ways to make the next value of a member from another member. */
const WRITES = {
  copy: (from: string) => from,
  spread: (from: string) => `{ ...${from}, page: 1 }`,
  assign: (from: string) => `Object.assign({}, ${from})`,
  helper: (from: string) => `renewed(${from})`,
  identity: (from: string) => `same(${from})`,
  fallback: (from: string) => `${from} ?? { x: 7 }`,
  branch: (from: string) => `${from}.x ? ${from} : { x: 8 }`,
  member: (from: string) => `{ x: ${from}.x }`,
  counter: (from: string) => `{ x: ${from}.x + 1 }`,
  either: (from: string) => `forNextHop(${from}, status)`,
  inner: (from: string) => `{ x: 9, next: ${from} }.next`,
  search: (from: string) =>
    `{ x: ((a && (String(${from}.x ?? '').trim() ? list.find(Boolean) : null)?.owner?.id ? b : null)${' ?? other()'.repeat(20)}).id }`,
};

const NEXT_HOP = `function forNextHop(options, status) {
  if (status !== 303) return { ...options, headers: new Headers(options.headers) };
  return { ...options, method: 'GET' };
}`;

type Naming = (at: number) => string;
type Side = (name: Naming) => string;
type Sides = readonly Side[];

const each = (parts: Sides, line: (side: Side, at: number) => string) => parts.map(line).join('\n');

/** Where the members live. `writes` holds the right-hand side for each, given a way to name a member. */
const HOMES = {
  loop: (writes: Sides) => `export function run(list) {
    ${each(writes, (_, at) => `let v${at} = { x: ${at} };`)}
    while (more()) { ${each(writes, (write, at) => `v${at} = ${write((n) => `v${n}`)};`)} }
    ${each(writes, (_, at) => questions(`v${at}`))}
  }`,
  variables: (writes: Sides) => `${each(writes, (_, at) => `let v${at} = { x: ${at} };`)}
    ${each(writes, (write, at) => `export function set${at}(list) { v${at} = ${write((n) => `v${n}`)}; }`)}
    export function run() { ${each(writes, (_, at) => questions(`v${at}`))} }`,
  fields: (writes: Sides) => `export class State {
    ${each(writes, (_, at) => `v${at} = { x: ${at} };`)}
    ${each(writes, (write, at) => `set${at}(list) { this.v${at} = ${write((n) => `this.v${n}`)}; }`)}
    run() { ${each(writes, (_, at) => questions(`this.v${at}`))} }
  }`,
  laterWrites: (writes: Sides) => `export function run(list) {
    const state = { ${each(writes, (_, at) => `v${at}: { x: ${at} },`)} };
    ${each(writes, (write, at) => `if (more()) state.v${at} = ${write((n) => `state.v${n}`)};`)}
    ${each(writes, (_, at) => questions(`state.v${at}`))}
  }`,
};

const questions = (member: string) => `ask(${member}.x); ask(${member}.timeout); fetch('https://shop.example.com/', ${member});`;

export interface Ring {
  readonly home: keyof typeof HOMES;
  readonly writes: readonly (keyof typeof WRITES)[];
}

export const rings: fc.Arbitrary<Ring> = fc.record({
  home: fc.constantFrom(...Object.keys(HOMES)),
  writes: fc.array(fc.constantFrom(...Object.keys(WRITES)), { minLength: 1, maxLength: 4 }),
});

/** Each member has two calls of `ask` and one of `fetch`, and none has a timeout. */
export function textOfRing({ home, writes }: Ring): string {
  const sides = writes.map((write, at) => (name: Naming) => WRITES[write](name((at + 1) % writes.length)));
  return `const renewed = (options) => ({ ...options, headers: {} });\nconst same = (options) => options;\n${NEXT_HOP}\n${HOMES[home](sides)}\n`;
}
