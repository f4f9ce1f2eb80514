import { expect, it } from 'vitest';
import { reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CALL = "export const load = () => fetch('https://rates.acme.io/today');\n";
const manifest = (fields: object): string => JSON.stringify({ private: true, ...fields });
const SERVICE = manifest({ scripts: { start: 'node src/server.js' }, dependencies: { express: '5' } });
const server = (code: string): string => `import express from 'express';\n${code}\nexpress().listen(8080);\n`;

async function judged(files: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const places = await reported(scratch({ '.git/': '', 'package.json': SERVICE, ...files }), '--rule', 'require-timeout');
  return places.map((place) => place.replace(/:\d+$/, '')).toSorted();
}

const TOOLS = { 'scripts/a.js': CALL, 'scripts/deep/b.js': CALL, 'scripts/a.test.js': CALL, 'tools/c.js': CALL, 'migrations/d.js': CALL };

it.each([
  ['await import(`../scripts/${name}`);', ['scripts/a.js']],
  ["require(path.join(__dirname, '..', 'scripts', name));", ['scripts/a.js']],
  ["require(path.join(process.cwd(), 'scripts', name));", ['scripts/a.js']],
  ["for (const file of globSync(process.env.SCRIPTS || './scripts/**/*.js')) require(file);", ['scripts/a.js', 'scripts/deep/b.js']],
  ["import.meta.glob('../scripts/*.js');", ['scripts/a.js']],
  ["copy('./scripts/**/*.js');", []],
  ['await import(`../scripts/${name}.json`);', []],
  ['await import(`../${name}`);', []],
  ['await import(`../migrations/${name}`);', []],
])('an entry point with %s makes server code of %j', async (code, expected) => {
  expect(await judged({ ...TOOLS, 'src/server.js': server(code) })).toEqual(expected);
});

it('counts no computed import outside an entry point', async () => {
  expect(await judged({ ...TOOLS, 'src/server.js': server(''), 'tools/run.js': 'await import(`../scripts/${name}`);' })).toEqual([]);
});

it('keeps what a loaded handler imports', async () => {
  const files = {
    'src/server.js': server('await import(`../scripts/${name}`);'),
    'scripts/a.js': "import '../src/rates.js';",
    'src/rates.js': CALL,
  };
  expect(await judged(files)).toEqual(['src/rates.js']);
});

it.each([
  ['setInterval(load, 60_000);', ['poller/src/rates.js']],
  ['await load();', []],
  ['const timer = setInterval(report, 1000); await load(); clearInterval(timer);', []],
])('a package whose only script does %s has the server code %j', async (code, expected) => {
  const files = {
    'src/server.js': server(''),
    'poller/package.json': manifest({ scripts: { rates: 'node src/main.js' }, dependencies: { dotenv: '16' } }),
    'poller/src/main.js': `import { load } from './rates.js';\n${code}`,
    'poller/src/rates.js': CALL,
    'poller/src/unused.js': CALL,
  };
  expect(await judged(files)).toEqual(expected);
});

it('does not take an application that its platform starts for a package of scripts', async () => {
  const files = {
    'app/package.json': manifest({ scripts: { 'test:load': 'tsx scripts/load.ts' }, dependencies: { stripe: '18' } }),
    'app/src/server/rates.ts': CALL,
  };
  expect(await judged({ ...files, 'app/main.wasp': '' })).toEqual(['app/src/server/rates.ts']);
  expect(await judged(files)).toEqual([]);
});

it('judges a file named like a config only if the server imports it', async () => {
  const imports = "import '../harbour.config.js';\nimport '../webpack.installer.js';";
  const files = { 'src/server.js': server(imports), 'harbour.config.js': CALL, 'changelog.config.js': CALL, 'webpack.installer.js': CALL };
  expect(await judged(files)).toEqual(['harbour.config.js']);
});

it('judges what a package with a server library exports from a folder for pages', async () => {
  const fields = { exports: { '.': './dist/public/index.js' }, dependencies: { mongoose: '8' } };
  expect(await judged({ 'package.json': manifest(fields), 'public/index.ts': CALL, 'public/chart.ts': CALL })).toEqual(['public/index.ts']);
});

it('judges no test double that a package exports, and no subpath that only a browser imports', async () => {
  const files = {
    'package.json': manifest({ exports: { '.': './src/index.js', './shared': './src/shared.js' }, dependencies: { express: '5' } }),
    'src/index.js': `export * from './mock-rates.js';\n${CALL}`,
    'src/mock-rates.js': CALL,
    'src/shared.js': CALL,
    'web/page.js': "'use client';\nimport '../src/shared.js';",
  };
  expect(await judged(files)).toEqual(['src/index.js']);
});

it.each(['hapi', 'telegraf'])('keeps a module with %s that only a command starts', async (library) => {
  const files = {
    'package.json': manifest({ dependencies: { [library]: '*' } }),
    'bin/api.js': "import { load } from '../src/http.js';\nload().catch(() => process.exit(1));",
    'src/http.js': `import '${library}';\n${CALL}`,
  };
  expect(await judged(files)).toEqual(['src/http.js']);
});
