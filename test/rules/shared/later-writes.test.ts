import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../../support/scratch.ts';

const OWNERS = [
  ['an object', (first: string): string => `export const settings = { value: ${first}, other: 1 };`],
  ['an instance', (first: string): string => `class Settings { value = ${first}; other = 1; } export const settings = new Settings();`],
  ['a class', (first: string): string => `export class settings { static value = ${first}; static other = 1; }`],
] as const;

/** The code, with `NEXT` for the new value, and whether it may write `settings.value`. */
const CHANGES = [
  ['settings.value = NEXT', true],
  ['Object.assign(settings, { value: NEXT })', true],
  ['Object.assign(settings, JSON.parse(process.env.SETTINGS))', true],
  ['settings[process.env.KEY] = NEXT', true],
  ['const chosen = process.env.KEY ? settings : {}; chosen[process.env.KEY] = NEXT', true],
  ['((target) => { target.value = NEXT; })(settings)', true],
  ['settings.other = NEXT', false],
  ['Object.assign(settings, { other: NEXT })', false],
  ['Object.assign({}, settings, { value: NEXT })', false],
  ['((target) => { target.other = NEXT; })(settings)', false],
  ['const own = { value: 1 }; own.value = NEXT', false],
] as const;

const USES = [
  {
    rule: 'require-timeout',
    first: '0',
    next: '5000',
    use: "return axios.get('https://rates.acme.dev', { timeout: settings.value });",
    isFaultAtFirst: true,
  },
  {
    rule: 'require-retry-limit',
    first: 'Infinity',
    next: '3',
    use: "for (let n = 0; n < settings.value; n++) { try { return await axios.get('https://rates.acme.dev'); } catch { await sleep(100); } }",
    isFaultAtFirst: true,
  },
  {
    rule: 'require-timeout',
    first: "'http://localhost:4000'",
    next: 'process.env.RATES_URL',
    use: "return axios.get(settings.value + '/today');",
    isFaultAtFirst: false,
  },
];

describe.each(USES)('a member that starts as $first', ({ rule, first, next, use, isFaultAtFirst }) => {
  async function isReported(declaration: string, change: string): Promise<boolean> {
    const root = scratch({
      'package.json': JSON.stringify({ dependencies: { axios: '^1.7.0', express: '^4.21.0' } }),
      'src/settings.ts': declaration,
      'src/rates.ts': `import axios from 'axios'; import { setTimeout as sleep } from 'node:timers/promises';
        import { settings } from './settings'; export async function load() { ${use} }`,
      'src/index.ts': `import express from 'express'; import { settings } from './settings'; import { load } from './rates';
        ${change}; ${isFaultAtFirst ? "express().get('/', async (req, res) => res.json(await load())).listen(3000);" : 'await load();'}`,
    });
    const { findings } = await analyse({ root });
    return findings.some((finding) => finding.rule === rule && finding.severity !== 'low');
  }

  describe.each(OWNERS)('of %s', (_owner, declare) => {
    it.each(CHANGES)('may be replaced by %s: %s', async (change, isWritten) => {
      expect(await isReported(declare(first), change.replace('NEXT', next))).toBe(isFaultAtFirst !== isWritten);
    });
  });

  it('keeps its verdict if the same value is written again', async () => {
    expect(await isReported(`export class settings { static value = ${first}; }`, `settings.value = ${first}`)).toBe(isFaultAtFirst);
  });

  it('may be replaced by a decorator', async () => {
    const declaration = `class Settings { @FromEnvironment() value = ${first}; } export const settings = new Settings();`;
    expect(await isReported(declaration, '')).toBe(!isFaultAtFirst);
  });

  it('is not replaced by a validator', async () => {
    const declaration = `import { IsDefined } from 'class-validator';
      class Settings { @IsDefined() value = ${first}; } export const settings = new Settings();`;
    expect(await isReported(declaration, '')).toBe(isFaultAtFirst);
  });

  it.each([
    ['Object.assign(getSettings(), { value: NEXT })', true],
    ['function set(key) { const all = getSettings(); all[key] = NEXT; } set(process.env.KEY)', true],
    ['((target) => { target.value = NEXT; })(getSettings())', true],
    ['Object.assign(config.settings, { value: NEXT })', true],
    ['Object.assign(Config.current(), { value: NEXT })', true],
    ['Object.assign(getSettings(), { other: NEXT })', false],
  ])('may be replaced through another export by %s: %s', async (change, isWritten) => {
    const declaration = `export const settings = { value: ${first} }; export const config = { settings };
      export function getSettings() { return settings; } export class Config { static current() { return settings; } }`;
    const changing = `import { Config, config, getSettings } from './settings'; ${change.replace('NEXT', next)}`;
    expect(await isReported(declaration, changing)).toBe(isFaultAtFirst !== isWritten);
  });

  it.each([
    ['another instance', `class Settings { value = FIRST; } const make = () => new Settings(); new Settings().value = NEXT;`],
    [
      'a subclass',
      `class Settings { value = FIRST; } class Own extends Settings { set() { this.value = NEXT; } } const make = () => new Settings();`,
    ],
    ['another copy', `const make = () => ({ value: FIRST }); export const own = () => Object.assign(make(), { value: NEXT });`],
  ])('is not replaced by a write to %s', async (_name, code) => {
    const declaration = `${code.replace('FIRST', first).replace('NEXT', next)} export const settings = make();`;
    expect(await isReported(declaration, '')).toBe(isFaultAtFirst);
  });
});

describe.each(['its own file', 'another file'])('a timeout of 0 beside counters that are written in %s', (where) => {
  it.each([
    ['stats[kind]++', true],
    ['stats[kind] += amount', true],
    ['delete stats[kind]', true],
    ['stats[kind].count = amount', true],
    ['((all) => { all[kind]++; })(stats)', true],
    ['((all) => { all[kind] = amount; })(stats)', false],
    ['stats[kind] ||= amount', false],
    ['stats[kind] = amount', false],
    ['stats.timeoutMs += amount', false],
  ])('is reported beside %s: %s', async (change, expected) => {
    const count = `export function count(kind, amount) { ${change}; }`;
    const root = scratch({
      'package.json': JSON.stringify({ dependencies: { axios: '^1.7.0' } }),
      'src/stats.ts': `import axios from 'axios'; export const stats = { timeoutMs: 0, failed: 0 };
        export const load = () => axios.get('https://rates.acme.dev', { timeout: stats.timeoutMs }); ${where === 'its own file' ? count : ''}`,
      'src/count.ts': where === 'another file' ? `import { stats } from './stats'; ${count}` : '',
    });
    const { findings } = await analyse({ root });
    expect(findings.some(({ rule }) => rule === 'require-timeout')).toBe(expected);
  });
});

it.each([
  ['stats[kind] = (stats[kind] ?? 0) + 1', true],
  ["stats[kind ? 'done' : 'failed'] = Date.now()", true],
  ["stats[kind ? 'timeoutMs' : 'failed'] = 5000", false],
])('a timeout of 0 is reported if another file has %s: %s', async (change, expected) => {
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: { axios: '^1.7.0' } }),
    'src/stats.ts': `import axios from 'axios'; export const stats = { timeoutMs: 0, failed: 0 };
      export const load = () => axios.get('https://rates.acme.dev', { timeout: stats.timeoutMs });`,
    'src/count.ts': `import { stats } from './stats'; export function count(kind) { ${change}; }`,
  });
  const { findings } = await analyse({ root });
  expect(findings.some(({ rule }) => rule === 'require-timeout')).toBe(expected);
});

describe('a timeout of 0 in a field of `this`', () => {
  it.each([
    ['class Fast extends Api { timeout = 500; } class Slow extends Api {} const all = [new Fast(), new Slow()];', true],
    ['class Fast extends Api { timeout = 500; } const all = [new Fast()];', false],
    ['class Fast extends Api { constructor() { super(); this.timeout = 500; } } const all = [new Fast()];', false],
    ['const fast = new Api(); fast.timeout = 500; const all = [fast, new Api()];', true],
    ['const fast = new Api(); fast.timeout = 500; const all = [fast];', false],
    ['const fast = new Api(); const other = new Api(); fast.timeout = 500; other.timeout = 900; const all = [fast, other];', false],
  ])('is reported beside %s: %s', async (instances, expected) => {
    const root = scratch({
      'package.json': JSON.stringify({ dependencies: { axios: '^1.7.0', express: '^4.21.0' } }),
      'src/index.ts': `import axios from 'axios'; import express from 'express';
        class Api { timeout = 0; load() { return axios.get('https://rates.acme.dev', { timeout: this.timeout }); } } ${instances}
        express().get('/', async (req, res) => res.json(await Promise.all(all.map((api) => api.load())))).listen(3000);`,
    });
    const { findings } = await analyse({ root });
    expect(findings.some(({ rule }) => rule === 'require-timeout')).toBe(expected);
  });
});
