import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { memoryHost } from '../support/memory-host.ts';

const manifest = (fields: object): string => JSON.stringify(fields);
const service = { 'package.json': manifest({ name: 'api', private: true, dependencies: { express: '5', pg: '8' } }) };
const ask = "import axios from 'axios';\nexport const get = (id: string) => axios.get(`${host}/${id}`);";

const contextOf = (files: Readonly<Record<string, string>>, path: string, text = ''): string =>
  createClassifier(memoryHost({ ...files, [path]: text }))(path, text).context;

describe('interactive and desktop programs', () => {
  it('a readline prompt is tooling; reading lines from stdin is server code', () => {
    const asks =
      "import readline from 'node:readline';\nconst rl = readline.createInterface({ input: process.stdin });\nrl.question('Delete the team? ', (answer) => remove(answer));";
    expect(contextOf(service, 'remove-team.js', asks)).toBe('tooling');
    expect(
      contextOf(
        service,
        'src/lines.ts',
        'const lines = readline.createInterface({ input: process.stdin });\nfor await (const line of lines) await store(line);',
      ),
    ).toBe('server');
  });

  it('a script with a usage message is tooling unless it exports or listens', () => {
    const refund =
      "const [order] = process.argv.slice(2);\nif (!order) { console.error('Usage: node refund.js <order>'); process.exit(1); }\nawait refund(order);";
    expect(contextOf(service, 'src/refund.js', refund)).toBe('tooling');
    expect(contextOf(service, 'src/refund.js', `${refund}\nexport { refund };`)).toBe('server');
    expect(contextOf(service, 'src/main.js', `${refund}\napp.listen(80);`)).toBe('server');
  });

  it('a script that reads process.argv is tooling unless it imports a queue worker', () => {
    const dump =
      'const id = process.argv[2];\n(async () => {\n  const found = await (await fetch(`${host}/${id}`)).json();\n  await writeFile(`${id}.txt`, found.join());\n})();';
    expect(contextOf(service, 'utils/dump.js', dump)).toBe('tooling');
    expect(contextOf(service, 'utils/dump.js', `const { Worker } = require('bullmq');\n${dump}`)).toBe('server');
  });

  it('a file that imports danger is tooling', () => {
    expect(contextOf(service, 'rules/schema.ts', "import { warn } from 'danger';\nexport default async () => warn(await text(url));")).toBe(
      'tooling',
    );
  });

  it('a yargs package is tooling when its name contains cli', () => {
    const at = (name: string) =>
      contextOf(
        { 'packages/x/package.json': manifest({ name, private: true, dependencies: { yargs: '18', 'drizzle-orm': '1' } }) },
        'packages/x/src/upgrades.ts',
        ask,
      );
    expect(at('admin-cli')).toBe('tooling');
    expect(at('admin-jobs')).toBe('server');
  });

  it('an Electron app is browser code unless it has a server script', () => {
    const at = (scripts: object) =>
      contextOf(
        {
          'package.json': manifest({
            name: 'notes',
            private: true,
            scripts,
            dependencies: { express: '5' },
            devDependencies: { electron: '39' },
          }),
        },
        'src/news.ts',
        ask,
      );
    expect(at({ start: 'electron .' })).toBe('browser');
    expect(at({ start: 'electron .', server: 'node src/server.js' })).toBe('server');
  });

  it('a published bin with prompts or MCP is tooling unless it depends on express', () => {
    const at = (fields: object) =>
      contextOf(
        { 'packages/x/package.json': manifest({ name: '@acme/wallet', main: 'dist/index.js', bin: { wallet: 'bin/wallet' }, ...fields }) },
        'packages/x/src/api.ts',
        ask,
      );
    expect(at({ dependencies: { commander: '14', promptly: '3', mongodb: '6' } })).toBe('tooling');
    expect(at({ dependencies: { commander: '14', promptly: '3', express: '5' } })).toBe('server');
    expect(at({ dependencies: { commander: '14', mongodb: '6' } })).toBe('server');
    expect(at({ dependencies: { '@modelcontextprotocol/sdk': '1', zod: '4' } })).toBe('tooling');
    expect(at({ dependencies: { '@modelcontextprotocol/sdk': '1', express: '5' } })).toBe('server');
    expect(at({ bin: undefined, dependencies: { '@modelcontextprotocol/sdk': '1' } })).toBe('server');
  });
});

describe('an application whose manifest does not say that it is private', () => {
  const files = Object.fromEntries(
    ['a', 'b', 'c', 'd', 'e'].flatMap((name) => [
      [`packages/shop/src/${name}.tsx`, ''],
      [`packages/orders/src/${name}.ts`, ''],
    ]),
  );

  it('with React in devDependencies, only the directory with components is browser code', () => {
    const root = {
      'package.json': manifest({
        name: 'acme',
        dependencies: { '@nestjs/core': '11' },
        devDependencies: { react: '19', 'react-dom': '19' },
      }),
    };
    expect(contextOf({ ...root, ...files }, 'packages/shop/src/client.ts', ask)).toBe('browser');
    expect(contextOf({ ...root, ...files }, 'packages/orders/src/client.ts', ask)).toBe('server');
  });

  it('has browser code in web/ and server code in src/', () => {
    const bridge = {
      'package.json': manifest({ name: 'bridge', main: 'lib/app.js', dependencies: { express: '5' }, devDependencies: { preact: '10' } }),
    };
    const pages = Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`web/${name}.tsx`, '']));
    expect(contextOf({ ...bridge, ...pages }, 'web/api.ts', ask)).toBe('browser');
    expect(contextOf({ ...bridge, ...pages }, 'src/api.ts', ask)).toBe('server');
  });
});

describe('browser code in a server package', () => {
  it.each([
    ['src/background.ts', 'chrome.alarms.onAlarm.addListener(() => fetch(url));', 'browser'],
    ['src/crawl.ts', "import puppeteer from 'puppeteer';\npage.evaluate(() => chrome.runtime.id);", 'server'],
    [
      'src/authorise.ts',
      "export const authorise = async () => { const url = await ask(); window.addEventListener('message', done); };",
      'browser',
    ],
    ['src/assets/shop.js', 'window.Shop = { order: (id) => fetch(`${host}/orders/${id}`) };', 'browser'],
    ['src/snapshot.ts', "await page.evaluate(() => window.addEventListener('load', done));", 'server'],
    ['src/checkout-page.ts', "export const page = `<html><script>window.addEventListener('load', pay)</script></html>`;", 'server'],
  ])('%s %j: %s', (path, text, expected) => {
    expect(contextOf(service, path, text)).toBe(expected);
  });

  it('a versioned library in public/ is generated; a versioned workflow is server code', () => {
    expect(contextOf(service, 'public/libs/charts.4.5.1.js', "require('fs')")).toBe('generated');
    expect(contextOf(service, 'src/workflows/publish.v1.0.1.js')).toBe('server');
  });
});

describe('a directory called client', () => {
  it('is browser code unless it contains server.ts', () => {
    const files = { 'package.json': manifest({ private: true, dependencies: { react: '19', 'react-dom': '19', pg: '8' } }) };
    expect(contextOf({ ...files, 'src/client/server.ts': '' }, 'src/client/job.ts', ask)).toBe('server');
    expect(contextOf(files, 'src/client/job.ts', ask)).toBe('browser');
  });
});

describe('tests', () => {
  it('include a file that calls global describe and it', () => {
    expect(
      contextOf(
        service,
        'src/integration/index.js',
        "describe('orders', () => {\n  it('answers', async () => {\n    await get(staging);\n  });\n});",
      ),
    ).toBe('test');
    expect(contextOf(service, 'src/describe.js', "describe('orders', print);")).toBe('server');
  });

  it('include test directories, but not a route segment named test', () => {
    expect(contextOf(service, 'shop-int-test-ts/src/run.ts')).toBe('test');
    expect(contextOf(service, 'web/app/api/checks/test/route.ts')).toBe('server');
    expect(contextOf(service, 'test/app/route.ts')).toBe('test');
    expect(contextOf(service, 'src/__fixtures__/routers/route.ts')).toBe('test');
  });
});

describe('a site', () => {
  const at = (name: string, dependency: string) =>
    contextOf(
      { [`apps/${name}/package.json`]: manifest({ name, private: true, dependencies: { next: '16', react: '19', [dependency]: '6' } }) },
      `apps/${name}/src/app/api/download/route.ts`,
    );

  it('is tooling with Docusaurus, or with MDX when named guide', () => {
    expect(at('website', 'next-mdx-remote')).toBe('server');
    expect(at('website', '@docusaurus/core')).toBe('tooling');
    expect(at('guide', 'next-mdx-remote')).toBe('tooling');
  });
});

describe('a started file', () => {
  it.each([
    ['ora', 'setInterval(poll, 5000);', 'server'],
    ['ora', 'await poll();', 'tooling'],
    ['inquirer', 'setInterval(poll, 5000);', 'tooling'],
  ])('that imports %s and runs %s is %s code', (library, code, context) => {
    const files = { 'package.json': manifest({ private: true, scripts: { start: 'node src/main.js' } }) };
    expect(contextOf(files, 'src/main.js', `import terminal from '${library}';\n${code}`)).toBe(context);
  });
});
