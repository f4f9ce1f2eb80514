import { describe, expect, it } from 'vitest';
import { createBinder } from '../../../src/link/bind/index.ts';
import { memoryHost } from '../../support/memory-host.ts';

type Files = Readonly<Record<string, string>>;

const SOURCES = { 'package.json': '{}', 'src/main.js': '', 'src/lib/stock.js': '', 'src/other/stock.js': '' };
const STOCK = { kind: 'file', path: 'src/lib/stock.js' };
const LIB = "Lib: path.resolve(__dirname, 'src/lib')";
const installed = (name: string, subpath = '') => ({ kind: 'package', name, subpath });
const UNFOLLOWED = installed('Lib', '/stock');

const config = (alias: string, more = ''): string =>
  `const path = require('path');\nmodule.exports = { ${more}\n  resolve: { alias: {\n${alias} } } };`;
const webpack = (alias: string, more = ''): Files => ({ 'webpack.config.js': config(alias, more) });
const plugins = (options: object) => ({ plugins: [['module-resolver', options]] });
const babel = (options: object): Files => ({ '.babelrc': JSON.stringify(plugins(options)) });

function follow(files: Files, specifier: string, from = 'src/main.js') {
  const binder = createBinder(memoryHost({ ...SOURCES, ...files }));
  const note = binder.aliasNote(from, specifier);
  return { resolution: binder.resolve(from, specifier), note: note && `${note.path}:${String(note.line)}: ${note.message}` };
}

describe('an import alias', () => {
  it.each<[string, Files, string]>([
    ['a folder', webpack(LIB), 'Lib/stock'],
    ['an exact name', webpack("Stock$: path.join(__dirname, 'src', 'lib/stock.js')"), 'Stock'],
    ['a wildcard', webpack("'@*': path.resolve(__dirname, 'src/*')"), '@lib/stock'],
    ['a list', webpack("Lib: [path.resolve('none'), `${process.cwd()}/src/lib`]"), 'Lib/stock'],
    ['a target beside the importer', webpack("Lib: './lib'"), 'Lib/stock'],
    ['the first match', webpack(`${LIB}, 'Lib/stock': __dirname + '/src/other/stock'`), 'Lib/stock'],
    ['a name that would be guessed', { ...webpack("'@': __dirname + '/src/lib'", "target: 'node',"), 'src/stock.js': '' }, '@/stock'],
    [
      'a guess, if the build may be for a browser',
      { ...webpack("'@': __dirname + '/client'", "entry: require('./entries'),"), 'client/lib/stock.js': '' },
      '@/lib/stock',
    ],
    [
      'Babel outside tests',
      {
        '.babelrc': JSON.stringify({
          env: { test: plugins({ alias: { Lib: './src/other' } }), production: plugins({ alias: { Lib: './src/lib' } }) },
        }),
      },
      'Lib/stock',
    ],
    ['a browser build around the importer', webpack(LIB, "entry: { app: ['core-js', './src/main.js'] },"), 'Lib/stock'],
    ['a server build', webpack(LIB, "target: 'node', entry: './bin/start.js',"), 'Lib/stock'],
    [
      'a helper in a folder',
      {
        'config/webpack.base.js':
          "const { join } = require('node:path');\nfunction at(dir) { return join(__dirname, '..', dir); }\nconst alias = { Lib: at('src/lib') };\nmodule.exports = () => merge(base, { resolve: { alias } });",
      },
      'Lib/stock',
    ],
    [
      'a module',
      {
        'webpack.config.ts':
          "import { fileURLToPath } from 'url';\nexport default { resolve: { alias: { Lib: fileURLToPath(new URL('./src/lib', import.meta.url)) } } } satisfies Configuration;",
      },
      'Lib/stock',
    ],
    [
      'a module that makes its own __dirname',
      {
        'webpack.config.mjs':
          "import path from 'path';\nimport url from 'url';\nconst __dirname = path.dirname(url.fileURLToPath(import.meta.url));\nexport default () => ({ resolve: { alias: { Lib: path.resolve(__dirname, 'src/lib') } } });",
      },
      'Lib/stock',
    ],
    ['settings that are assigned', { 'webpack.config.js': "config.resolve = { alias: { Lib: './lib' } };" }, 'Lib/stock'],
    ['a .babelrc', babel({ alias: { Lib: './src/lib' } }), 'Lib/stock'],
    ['JSON5', { '.babelrc': "// Ours.\n{ plugins: [['module-resolver', { alias: { Lib: './src/lib', } }]] }" }, 'Lib/stock'],
    ['a manifest', { 'package.json': JSON.stringify({ babel: plugins({ alias: { Lib: './src/lib' } }) }) }, 'Lib/stock'],
    [
      'a Babel function',
      {
        'babel.config.js':
          "module.exports = (api) => ({ plugins: [[require.resolve('babel-plugin-module-resolver'), { alias: { '#lib': './src/lib' } }]] });",
      },
      '#lib/stock',
    ],
    ['an expression', babel({ alias: { '^@app/lib-(.+)$': './src/lib/\\1' } }), '@app/lib-stock'],
    ['a root', babel({ root: ['./none', './src'] }), 'lib/stock'],
    ['another working directory', babel({ cwd: 'src', alias: { Lib: './lib' } }), 'Lib/stock'],
    ['a colon', { 'tsconfig.json': '{ "compilerOptions": { "paths": { "app:lib/*": ["./src/lib/*"] } } }' }, 'app:lib/stock'],
    [
      '`paths` first',
      { ...webpack("Lib: __dirname + '/src/other'"), 'jsconfig.json': '{ "compilerOptions": { "paths": { "Lib/*": ["./src/lib/*"] } } }' },
      'Lib/stock',
    ],
  ])('is followed: %s', (_, files, specifier) => {
    expect(follow(files, specifier)).toEqual({ resolution: STOCK, note: undefined });
  });

  const SHIM = webpack("redis: __dirname + '/src/lib/stock.js', fs: __dirname + '/src/lib/stock.js'");
  const LOCK = '{ "lockfileVersion": 3, "packages": { "node_modules/redis": { "version": "4.7.0" } } }';

  it.each<[string, Files, string, object]>([
    ['another package', babel({ alias: { cache: 'redis' } }), 'cache', installed('redis')],
    ['a declared package', { ...SHIM, 'package.json': '{ "dependencies": { "redis": "4" } }' }, 'redis', installed('redis')],
    ['a locked package', { ...SHIM, 'package-lock.json': LOCK }, 'redis', installed('redis')],
    ['a built-in module', SHIM, 'fs', installed('node:fs')],
    ['a longer name', webpack(LIB), 'Library/stock', installed('Library', '/stock')],
    ['a path below an exact name', webpack("Lib$: __dirname + '/src/lib'"), 'Lib/stock', UNFOLLOWED],
    ['an ignored module', webpack('Lib: false'), 'Lib/stock', UNFOLLOWED],
    ['code outside a browser build', webpack(`${LIB}, ...more`, "entry: './client/index.js',"), 'Lib/stock', UNFOLLOWED],
    ['a build for tests', { 'webpack.test.js': config(LIB) }, 'Lib/stock', UNFOLLOWED],
    ['another package’s build', { 'web/package.json': '{}', 'web/webpack.config.js': config('...more') }, 'Lib/stock', UNFOLLOWED],
    ['a package below a .babelrc', { ...babel({ alias: { Lib: './src/lib' } }), 'src/package.json': '{}' }, 'Lib/stock', UNFOLLOWED],
    ['an alias of loaders', { 'webpack.config.js': config(LIB).replace('resolve:', 'resolveLoader:') }, 'Lib/stock', UNFOLLOWED],
    ['a comment', webpack(`/* ${LIB} */`), 'Lib/stock', UNFOLLOWED],
    ['an unread alias that nothing uses', webpack('Other: find()'), 'Lib/stock', UNFOLLOWED],
    ['a name that is not under the root', babel({ root: './src' }), 'Lib/stock', UNFOLLOWED],
    ['a module of the runtime', webpack('...more'), 'cloudflare:workers', { kind: 'unresolved', internal: false }],
  ])('leads to no file and needs no note: %s', (_, files, specifier, resolution) => {
    expect(follow(files, specifier)).toEqual({ resolution, note: undefined });
  });

  it.each<[string, Files, RegExp]>([
    ['a computed target', webpack('Lib: process.env.LIB'), /^webpack.config.js:4: .*`Lib`.*cannot be read/],
    ['a choice', webpack("Lib: isLive ? './lib' : './other'"), /:4: .*cannot be read/],
    ['endless recursion', { 'webpack.config.js': `${config('Lib: at()')}\nfunction at() { return at() + at(); }` }, /:4: .*cannot be read/],
    ['a spread', webpack("...require('./aliases')"), /:4: some import aliases .*`Lib\/stock`/],
    ['an assignment', { 'webpack.config.js': "const c = base();\nc.resolve.alias.Lib = 'x';" }, /:2: some import aliases/],
    [
      'a table that is filled later',
      { 'webpack.config.js': "const alias = {};\nalias.Lib = './lib';\nmodule.exports = { resolve: { alias } };" },
      /:2: some import aliases/,
    ],
    ['a syntax error', { '.babelrc': '{\n"plugins": [["module-resolver" {' }, /^.babelrc:2: some import aliases/],
    ['a pasted code fence', { '.babelrc': '```json\n["module-resolver"]\n```' }, /^.babelrc:1: some import aliases/],
    ['a hard expression', babel({ alias: { '^Lib/(a+)+$': './src/lib' } }), /^.babelrc:1: .*cannot be read/],
    ['a root with a glob', babel({ root: ['./src/**'] }), /some import aliases/],
    ['a parent folder', webpack("Lib: path.resolve(__dirname, '../src/lib')"), /out of the repository/],
    ['an absolute path', webpack("Lib: '/src/lib'"), /out of the repository/],
    ['a missing folder', webpack("Lib: __dirname + '/gone'"), /leads to no file/],
    ['builds that differ', { ...webpack(LIB), 'webpack.dev.js': config("Lib: './other'") }, /webpack.dev.js:4 gives it another target/],
  ])('gets a note: %s', (_, files, note) => {
    const result = follow(files, 'Lib/stock');
    expect(result.resolution).toEqual(UNFOLLOWED);
    expect(result.note).toMatch(note);
  });

  it('does not let the rest of a specifier leave the repository', () => {
    expect(follow(webpack(LIB), 'Lib/../../../src/lib/stock').note).toMatch(/out of the repository/);
  });
});
