import { describe, expect, it } from 'vitest';
import { reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const CALL = "fetch('https://rates.acme.io/today')";
const manifest = (scripts: object, dependency = 'pg'): string =>
  JSON.stringify({ private: true, scripts, dependencies: { [dependency]: '*' } });
const check = async (files: Files): Promise<readonly string[]> => (await reported(scratch(files), '--rule', 'require-timeout')).toSorted();

const PROJECT = {
  'package.json': manifest({ relay: 'tsx scripts/relay.ts' }),
  'src/index.ts': 'export {};',
  'src/rates.ts': `export const rates = () => ${CALL};`,
  'scripts/relay.ts': `import { rates } from '../src/rates';\nasync function main() { await rates(); await ${CALL}; }\nmain();`,
  'scripts/report.ts': `await ${CALL};`,
};

describe('a file in scripts/', () => {
  it.each<Files>([
    { 'package.json': manifest({ start: 'tsx scripts/report.ts && tsx scripts/relay.ts' }) },
    { 'package.json': manifest({ worker: 'npm run relay', relay: 'tsx scripts/relay.ts' }) },
    { Procfile: 'release: tsx scripts/report.ts\nrelay: yarn relay' },
    { 'Dockerfile.relay': 'FROM node\nENTRYPOINT ["node"]\nCMD ["dist/scripts/relay.js"]' },
    { 'fly.toml': '[processes]\nrelay = "npm run relay"' },
    { 'compose.yaml': 'services:\n  relay:\n    command: [npm, run, relay]\n  migrate:\n    command: tsx scripts/report.ts' },
    { 'render.yaml': 'services:\n  - startCommand: pnpm relay' },
    { 'railway.json': '{ "deploy": { "startCommand": "npm run relay" } }' },
    { 'ecosystem.config.js': "module.exports = { apps: [{ script: './scripts/relay.ts' }] };" },
    { 'wrangler.toml': 'main = "scripts/relay.ts"' },
  ])('is server code, with its imports, given %j', async (files) => {
    expect(await check({ ...PROJECT, ...files })).toEqual(['scripts/relay.ts:2', 'src/rates.ts:1']);
  });

  it.each<Files>([
    {},
    { 'package.json': manifest({ 'start:dev': 'tsx scripts/relay.ts', 'worker:status': 'tsx scripts/report.ts' }) },
    { 'package.json': manifest({ start: 'npm run again', again: 'npm start' }) },
    { 'compose.test.yaml': 'services:\n  relay:\n    command: npm run relay' },
    { 'fly.toml': '[deploy]\nrelease_command = "npm run relay"' },
  ])('stays tooling given %j', async (files) => {
    expect(await check({ ...PROJECT, ...files })).toEqual([]);
  });
});

it('does not take a Worker with many scripts for a script collection', async () => {
  const scripts = Object.fromEntries(Array.from({ length: 8 }, (_, at) => [`refresh:${at}`, `node scripts/${at}.js`]));
  const files = {
    'package.json': manifest(scripts, 'wrangler'),
    'wrangler.toml': 'main = "src/edge.js"',
    'src/edge.js': `export default { fetch: () => ${CALL} };`,
    'scripts/0.js': `await ${CALL};`,
  };
  expect(await check(files)).toEqual(['src/edge.js:1']);
});

it('checks routes in folders that are named like tests, but not the tests beside them', async () => {
  const route = `export default async function handler() { await ${CALL}; }`;
  const files = {
    'package.json': manifest({}, 'next'),
    'pages/api/fixtures/today.ts': route,
    'pages/api/test/mail.ts': route,
    'pages/api/test/mail.test.ts': route,
    'pages/api/test/load.ts': `await ${CALL};`,
    'pages/api/__tests__/mail.ts': route,
    'test/pages/api/mail.ts': route,
  };
  expect(await check(files)).toEqual(['pages/api/fixtures/today.ts:1', 'pages/api/test/mail.ts:1']);
});
