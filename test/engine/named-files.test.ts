import { describe, expect, it } from 'vitest';
import { Workspace } from '../../src/engine/index.ts';
import { CountingFacts } from '../support/counting-facts.ts';
import { write } from '../support/git-repository.ts';
import { reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const UNRELATED = { 'other.ts': `export class Refused extends Error {}\nexport const total = (a: number, b: number) => a + b;` };
const POST = `fetch('https://audit.example/', { method: 'POST' })`;
const DETACHED = `export async function audit() { void ${POST}; }`;
const CHARGES = `import { PrismaClient } from '@prisma/client';
export interface Gateway { charge(): Promise<void> }
export const pay = (cards: Gateway) => new PrismaClient().$transaction(async () => { await cards.charge(); });`;
const CHARGE = `async charge() { await ${POST}; }`;
const USES_GLOBAL = `export const load = () => billing.get('https://billing.example/');`;
const SETS_GLOBAL = `import axios from 'axios'; globalThis.billing = axios;`;

function judge(files: Record<string, string>, paths: readonly string[]) {
  const facts = new CountingFacts();
  const root = scratch({ ...UNRELATED, ...files });
  const { judgements } = new Workspace({ root, paths, contexts: ['server'], preset: 'all', hotspots: true }, { facts }).judge();
  return { parsed: facts.taken(), judgements: judgements.filter(({ location }) => location.path === 'main.ts') };
}

const LOOK_ALIKES = {
  'other.ts': `export const total = (a: number, b: number) => a + b;`,
  'labels.ts': `interface Props { id: string }\nexport const labels: Lookup<Props> = {}; export const made = new LabelPrinter();`,
  'generic.ts': `export const first = <T extends object>(items: T[]) => items[0];`,
};
const CLIENT = `class Client { constructor(private send) {} load() { return this.send('https://billing.example/'); } }`;

describe('a file without a candidate site', () => {
  it.each([
    ['an enum member named like a group of retry options', `export enum Action { install = 'install', request = 'request' }`],
    ['a field that a constructor sets', `export class Label { constructor(private text: string) {} size() { return this.text.trim(); } }`],
    ['a generic global type', `const size = (all: Lookup<string>) => all.name.trim(); size(current);`],
    [
      'an interface that is not exported',
      `interface Props { print(): string }\nconst show = (props: Props) => props.print(); show(current);`,
    ],
    ['an abstract method', `export abstract class Shape { abstract area(): number; twice() { return this.area() * 2; } }`],
    [
      'an injected token',
      `import { Inject } from '@nestjs/common'; export class Clock { constructor(@Inject('ZONE') private zone: string) {} name() { return this.zone.trim(); } }`,
    ],
  ])('parses no other file for %s', (_, text) => {
    expect(judge({ 'main.ts': text, ...LOOK_ALIKES }, ['main.ts']).parsed).toEqual(['main.ts']);
  });
});

describe('a check of one file', () => {
  it.each([
    ['a dropped call', `export function greet() { console.log('hello'); }`],
    ['an unknown global', `export const mode = () => BUILD_MODE.trim();`],
    ['a member of an untyped parameter', `const name = (user) => user.name.trim(); name({ name: 'a' });`],
    ['a member of an interface', `interface Label { print(): string }\nconst show = (label: Label) => label.print(); show(current);`],
  ])('parses no other file for %s', (_, text) => {
    expect(judge({ 'main.ts': text }, ['main.ts']).parsed).toEqual(['main.ts']);
  });

  it.each<[string, string, Record<string, string>]>([
    [
      'a Lambda handler',
      DETACHED,
      { 'b.ts': `import 'aws-lambda'; import { audit } from './main'; export const handler = async () => audit();` },
    ],
    [
      'a Firebase function',
      DETACHED,
      {
        'b.ts': `import { onCall } from 'firebase-functions/v2/https'; import { audit } from './main'; export const b = onCall(() => audit());`,
      },
    ],
    [
      'a function folder',
      DETACHED,
      { 'netlify.toml': '', 'netlify/functions/b.ts': `import { audit } from '../../main'; export default async () => audit();` },
    ],
    [
      'an implementing class',
      CHARGES,
      { 'b.ts': `import type { Gateway } from './main'; export class Cards implements Gateway { ${CHARGE} }` },
    ],
    [
      'a subinterface',
      CHARGES,
      {
        'b.ts': `import type { Gateway } from './main'; export interface Bank extends Gateway { id: string }`,
        'c.ts': `import type { Bank } from './b'; export abstract class Base implements Bank {}`,
        'd.ts': `import { Base } from './c'; export class Cards extends Base { ${CHARGE} }`,
      },
    ],
    ['a typed literal', CHARGES, { 'b.ts': `import type { Gateway } from './main'; export const cards: Gateway = { ${CHARGE} };` }],
    ['a construction under another name', `export ${CLIENT}`, { 'b.ts': `import { Client as Api } from './main'; new Api(fetch).load();` }],
    ['a construction of a whole module', `module.exports = ${CLIENT}`, { 'b.ts': `const Api = require('./main'); new Api(fetch).load();` }],
    [
      'a call with a group of retry options',
      `export const options = { request: { retries: 3 } };`,
      { 'b.ts': `import { Octokit } from 'octokit'; import { options } from './main'; export const github = new Octokit(options);` },
    ],
    [
      'a provider',
      `import { Inject } from '@nestjs/common';
      export class Orders { constructor(@Inject('HTTP') private http) {} load() { return this.http.get('https://billing.example/'); } }`,
      { 'b.ts': `import axios from 'axios'; export const provider = { provide: 'HTTP', useValue: axios };` },
    ],
    [
      'a watchdog',
      `export const load = () => fetch('https://billing.example/');`,
      { 'b.ts': `import { load } from './main'; setTimeout(() => process.exit(1), 5000); await load();` },
    ],
    ['a global client', USES_GLOBAL, { 'b.ts': SETS_GLOBAL }],
    ['an escaped name', USES_GLOBAL, { 'b.ts': SETS_GLOBAL.replace('.billing', String.raw`['\x62illing']`) }],
  ])('sees %s in a file that it does not import', (_, main, others) => {
    const files = { 'main.ts': main, ...others };
    const { judgements } = judge(files, ['main.ts']);
    expect(judgements).toEqual(judge(files, []).judgements);
    expect(judgements).not.toEqual(judge({ 'main.ts': main }, []).judgements);
  });

  it('reports a group of retry options at the object, and not at a constant under the same key', () => {
    const main = `import { Octokit } from 'octokit';
      const plain = { request: false };
      const retrying = { request: { retries: 3 } };
      export const github = new Octokit(process.env.PLAIN ? plain : retrying);`;
    const retries = judge({ 'main.ts': main }, ['main.ts']).judgements.filter(({ rule }) => rule === 'require-retry-limit');
    expect(retries.map(({ location }) => location.start.line)).toEqual([3]);
  });

  it('is not served from the cache after an edit of a file that it only searched', async () => {
    const root = scratch({ 'main.ts': USES_GLOBAL, ...UNRELATED });
    const flags = ['main.ts', '--cache-location', scratch()];
    expect(await reported(root, ...flags)).toEqual([]);
    write(root, 'other.ts', SETS_GLOBAL);
    expect(await reported(root, ...flags)).toEqual(['main.ts:1']);
  });
});
