import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { memoryHost } from '../support/memory-host.ts';

const manifest = (fields: object): string => JSON.stringify(fields);
const service = { 'package.json': manifest({ name: 'api', private: true, dependencies: { express: '5', pg: '8' } }) };

const contextOf = (files: Readonly<Record<string, string>>, path: string, text = ''): string => {
  const { context, certain } = createClassifier(memoryHost({ ...files, [path]: text }))(path, text);
  return certain ? context : `${context}, perhaps`;
};

describe('tooling', () => {
  it.each([
    'scripts/seed.ts',
    'cron/disabled/reminders.js',
    'packages/x/scripts/a.js',
    'vite.config.ts',
    'src/webpack.config.js',
    '.eslintrc.js',
    'gulpfile.js',
    '.github/actions/a.js',
    'docs/src/page.ts',
    'examples/basic/index.ts',
    'devops/tasks/main.ts',
    'src/config/migration.config.ts',
    'tools/release.ts',
    'benchmarks/a.ts',
    'migrations/001.ts',
    'apps/docs/app/page.tsx',
    'packages/create/templates-demo/x.ts',
    'dev/replay.ts',
    'codegen/write-clients.ts',
    'init_scripts/add-attributes.ts',
    'releases/move-data.mjs',
    'dev-scripts/version.js',
    'k6/src/prepare.js',
    'knip.ts',
    'src/scripts/mailSmokeTest.ts',
    'src/examples/worker.ts',
    'packages/dev-env/src/network.ts',
    'seed.ts',
    'seed-orders.ts',
    'jobs/__template__/index.ts',
    'localenv/bank/server.ts',
    'src/migrationScripts/1709722093204-add-type.ts',
  ])('%s', (path) => {
    expect(contextOf(service, path)).toBe('tooling');
  });

  it.each([
    'server/scripts/checkMigrations.ts',
    'src/scripts/worker.ts',
    'src/tools/search.ts',
    'app.config.ts',
    'src/database.config.ts',
    'bin/www.js',
    'knexfile.ts',
    'src/migrations/index.ts',
    'src/deploy/service.ts',
    'src/docs/documents.ts',
    'src/dev/tokens.ts',
    'src/user-scripts/run.ts',
    'src/releases/publish.ts',
    'archive/store.ts',
  ])('is not %s', (path) => {
    expect(contextOf(service, path)).toBe('server');
  });

  it('includes a package under archive/, but not a package that is archive/ itself', () => {
    expect(contextOf({ ...service, 'archive/bot/package.json': service['package.json'] }, 'archive/bot/src/calls.ts')).toBe('tooling');
    expect(contextOf({ ...service, 'archive/package.json': service['package.json'] }, 'archive/src/calls.ts')).toBe('server');
  });

  it('includes the CLI commands of a module', () => {
    const commands = "export default [{ command: 'recount', run: async () => console.log(await recount()) }];\n";
    expect(contextOf(service, 'src/billing/cli.ts', commands)).toBe('tooling');
    expect(contextOf(service, 'src/cli.ts', commands)).toBe('server');
    expect(contextOf(service, 'src/video/cli.ts', `import { spawn } from 'node:child_process';\n${commands}`)).toBe('server');
    expect(
      contextOf(
        service,
        'src/files/commands/repair.ts',
        "export default (app) => app.command('repair').option('--dry').action(() => console.log('done'));\n",
      ),
    ).toBe('tooling');
    expect(
      contextOf(service, 'src/slack/commands/repair.ts', "export default (app) => app.command('/repair', () => console.log('asked'));\n"),
    ).toBe('server');
  });

  it('is a script at the workspace root of a repository', () => {
    const sync = "const axios = require('axios');\n(async () => { await axios.get('https://mirror.acme.dev'); })();\n";
    const packages = { 'package.json': manifest({ private: true, workspaces: ['packages/*'], dependencies: { axios: '1' } }) };
    expect(contextOf(packages, 'sync.js', sync)).toBe('tooling');
    expect(contextOf(packages, 'sync.js', `${sync}setInterval(sync, 1000);`)).toBe('server');
    expect(contextOf(service, 'sync.js', sync)).toBe('server');
  });

  it('includes migrations under src/, but not their runners', () => {
    expect(contextOf(service, 'src/jobs/migration/fill-prices.ts', "import { connect } from '../db';\nvoid connect(fill);\n")).toBe(
      'tooling',
    );
    expect(
      contextOf(service, 'src/jobs/migration/prices.ts', "import { connect } from '../db';\nexport const prices = () => connect(fill);\n"),
    ).toBe('server');
    expect(contextOf(service, 'src/migrations/20240101-add-index.ts')).toBe('tooling');
    expect(contextOf(service, 'src/migrations/add-index.ts', 'export async function up(db) {}')).toBe('tooling');
    expect(contextOf(service, 'src/manualMigrations/2025-08-19-import-events.ts', 'export default register({ action });')).toBe('tooling');
    expect(contextOf(service, 'src/manualMigrations/register.ts', 'export function register() {}')).toBe('server');
    expect(contextOf(service, 'src/migrations/runner.ts', 'export const runner = new Runner();')).toBe('server');
  });

  it.each(['src/commands/reindex.ts', 'apps/api/bin/fill.js', 'server/cli/import.ts', 'src/cmd/2026/fill.ts'])(
    'includes a standalone script that exits and has no exports: %s',
    (path) => {
      const fills =
        "import { Pool } from 'pg';\nasync function main() { await new Pool().query('SELECT 1'); }\nmain().then(() => process.exit(0));";
      expect(contextOf(service, path, fills)).toBe('tooling');
      expect(contextOf(service, path, "#!/usr/bin/env node\nimport { Pool } from 'pg';\nawait new Pool().query('SELECT 1');")).toBe(
        'tooling',
      );
      expect(contextOf(service, path, fills.replace('async function', 'export async function'))).toBe('server');
      expect(contextOf(service, path, fills.replace('.then(() => process.exit(0))', '.catch(console.error)'))).toBe('server');
      expect(contextOf(service, path, `${fills}\nserver.listen(80);`)).toBe('server');
      expect(contextOf(service, path, `import { program } from 'commander';\n${fills.replace('.then(() => process.exit(0))', '')}`)).toBe(
        'tooling',
      );
    },
  );

  it('is a command that yargs takes from a directory', () => {
    const command =
      "export const command = 'ban <id>';\nexport const describe = 'ban a node';\nexport const handler = async (argv) => { await (await load(argv)).ban(argv.id); };\n";
    expect(contextOf(service, 'lib/cli/commands/ban.ts', command)).toBe('tooling');
    expect(contextOf(service, 'lib/cli/commands/ban.ts', command.replace('export const describe', 'const describe'))).toBe('server');
  });

  it('includes a private CLI package with a cloud SDK, but not with a database driver', () => {
    const at = (fields: object) =>
      contextOf(
        {
          'packages/x/package.json': manifest({
            private: true,
            name: '@repo/notes',
            bin: { notes: './src/run.ts' },
            dependencies: { '@optique/core': '1', '@google-cloud/storage': '7' },
            ...fields,
          }),
        },
        'packages/x/src/upload.ts',
        "import { Storage } from '@google-cloud/storage';",
      );
    expect(at({})).toBe('tooling');
    expect(at({ bin: undefined })).toBe('server');
    expect(at({ dependencies: { '@optique/core': '1', '@google-cloud/storage': '7', pg: '8' } })).toBe('server');
  });

  it('leaves out a file that only prints its result', () => {
    expect(contextOf(service, 'src/list.ts', "import { list } from './orders';\nlist('42').then(console.log);\n")).toBe('server');
  });

  it('includes a file in server/scripts with a shebang', () => {
    const migrates = "import { Pool } from 'pg';\nvoid (async () => { await new Pool().query('SELECT 1'); process.exit(0); })();";
    expect(contextOf(service, 'server/scripts/migrate.ts', `#!/usr/bin/env node\n${migrates}`)).toBe('tooling');
    expect(contextOf(service, 'server/tools/migrate.ts', `#!/usr/bin/env ts-node\n${migrates}`)).toBe('tooling');
    expect(contextOf(service, 'server/scripts/migrate.ts', migrates)).toBe('server');
  });

  it('includes a run-once file in server/scripts without exports or message listeners', () => {
    const purges =
      "import { purge } from '../cdn';\npurge(process.env.ZONE)\n  .then(() => console.info('purged'))\n  .catch(console.error);\n";
    expect(contextOf(service, 'server/scripts/purge.ts', purges)).toBe('tooling');
    expect(
      contextOf(
        service,
        'server/scripts/purge.ts',
        "import { purge } from '../cdn';\nif (import.meta.url.endsWith(process.argv[1])) {\n  purge();\n}\n",
      ),
    ).toBe('tooling');
    expect(contextOf(service, 'server/scripts/purge.ts', `${purges}process.on('message', purge);\n`)).toBe('server');
    expect(contextOf(service, 'server/scripts/purge.ts', `export const zone = 1;\n${purges}`)).toBe('server');
    expect(contextOf(service, 'server/cdn/purge.ts', purges)).toBe('server');
  });

  it('excludes service code that calls process.exit', () => {
    expect(contextOf(service, 'src/index.ts', "import { Pool } from 'pg';\nprocess.exit(1);")).toBe('server');
    expect(contextOf(service, 'src/commands/handlers.js', 'module.exports = { run: () => process.exit(1) };')).toBe('server');
  });

  it('includes a published CLI, but not a library with a bin entry', () => {
    const at = (fields: object) =>
      contextOf(
        {
          'packages/x/package.json': manifest({
            name: 'acme',
            bin: { acme: 'dist/run.js' },
            main: './dist/run.js',
            dependencies: { commander: '14', axios: '1' },
            ...fields,
          }),
        },
        'packages/x/src/api.ts',
        "import axios from 'axios';\nexport const get = () => axios.get('/');",
      );
    expect(at({})).toBe('tooling');
    expect(at({ main: 'src/index.js', dependencies: { axios: '1' } })).toBe('server');
    expect(at({ main: 'src/index.js', dependencies: { axios: '1' }, keywords: ['acme', 'cli'] })).toBe('tooling');
    expect(at({ bin: undefined })).toBe('server');
    expect(at({ dependencies: { axios: '1' } })).toBe('server');
    expect(at({ dependencies: { commander: '14', express: '5' } })).toBe('server');
    expect(at({ dependencies: { commander: '14', dotenv: '17', ora: '9' } })).toBe('tooling');
    expect(at({ main: 'dist/index.js' })).toBe('server');
    expect(at({ exports: { '.': './dist/index.js' } })).toBe('server');
    expect(at({ name: '@acme/cli', main: 'lib/index.js', dependencies: { got: '14' } })).toBe('tooling');
    expect(at({ name: '@acme/client', main: 'lib/index.js' })).toBe('server');
  });

  it('includes a file in bin/ that exits, but not one that starts a server', () => {
    expect(contextOf(service, 'bin/delete-pad.ts', "import fs from 'node:fs';\nmain().then(() => process.exit(0));")).toBe('tooling');
    expect(
      contextOf(
        service,
        'bin/www.ts',
        "import http from 'node:http';\nhttp.createServer(app).listen(80, () => {});\nprocess.on('SIGTERM', () => process.exit(0));",
      ),
    ).toBe('server');
  });

  it('includes Pulumi packages and CLI plugins', () => {
    const at = (fields: object) =>
      contextOf(
        { 'packages/x/package.json': manifest({ main: 'index.js', ...fields }) },
        'packages/x/src/api.ts',
        "import axios from 'axios';\nexport const get = () => axios.get('/');",
      );
    expect(at({ name: '@acme/pulumi-aws', dependencies: { '@pulumi/pulumi': '3', axios: '1' } })).toBe('tooling');
    expect(at({ name: '@acme/orders', dependencies: { '@pulumi/pulumi': '3', axios: '1' } })).toBe('server');
    expect(at({ name: '@acme/cli-plugin-deploy', dependencies: { listr: '0.14.3', axios: '1' } })).toBe('tooling');
    expect(at({ name: '@acme/cli-plugin-deploy', dependencies: { axios: '1' } })).toBe('server');
    expect(at({ name: '@acme/client', dependencies: { ora: '9', axios: '1' } })).toBe('server');
  });

  it('is what uses an interactive terminal', () => {
    for (const text of ["import ora from 'ora';", "const inquirer = require('inquirer');", "import { confirm } from '@inquirer/prompts';"])
      expect(contextOf(service, 'src/setup.ts', text)).toBe('tooling');
    expect(contextOf(service, 'src/setup.ts', "import { ora } from './ora';")).toBe('server');
  });

  it('includes a file with a y/n prompt', () => {
    expect(
      contextOf(
        service,
        'lib/login.js',
        "const ask = require('../tools/ask');\nmodule.exports = () => ask.confirm(`${name}: have you got an account? (y/n)`, login);",
      ),
    ).toBe('tooling');
    expect(contextOf(service, 'lib/answer.js', "const yes = 'Answer with (y/n)';\nmodule.exports = () => model.confirm(yes);")).toBe(
      'server',
    );
  });

  it('includes an MCP server that uses only stdio', () => {
    const speaks =
      "import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js';\nawait new McpServer(about).connect(new StdioServerTransport());\n";
    expect(contextOf(service, 'mcp/server.ts', speaks)).toBe('tooling');
    expect(contextOf(service, 'mcp/server.ts', `${speaks}const web = new StreamableHTTPServerTransport({});\n`)).toBe('server');
  });

  it('excludes service workers, which are browser code', () => {
    expect(contextOf(service, 'src/service_worker.mjs', 'chrome.runtime.onMessage.addListener(() => fetch(url));')).toBe('browser');
    expect(contextOf(service, 'web/sw.js', "self.addEventListener('fetch', (event) => event.respondWith(fetch(event.request)));")).toBe(
      'browser',
    );
    expect(contextOf(service, 'src/service-worker.ts', 'export class ServiceWorker { run() { return fetch(url); } }')).toBe('server');
  });

  it('includes wait-for-db at the root, but not in src/', () => {
    expect(contextOf(service, 'wait-for-db.js', "import { Pool } from 'pg';")).toBe('tooling');
    expect(contextOf(service, 'src/wait-for-db.ts', "import { Pool } from 'pg';")).toBe('server');
  });

  it('includes a CDK stack, but not its Lambda handler', () => {
    expect(contextOf(service, 'infra/stack.ts', "import { Stack } from 'aws-cdk-lib';")).toBe('tooling');
    expect(contextOf(service, 'infra/lambda/handler.ts', "import { SQS } from '@aws-sdk/client-sqs';")).toBe('server');
  });

  it('is a collection of scripts that are each run by hand', () => {
    const scripts = Object.fromEntries(
      ['orders', 'prices', 'returns', 'parcels', 'labels', 'refunds', 'invoices', 'stock'].map((name) => [
        `fix-${name}`,
        `tsx src/fix/${name}.ts`,
      ]),
    );
    const kept = (more: object) => ({
      'package.json': manifest({ name: 'mends', private: true, dependencies: { axios: '1' }, scripts: { ...scripts, ...more } }),
    });
    expect(contextOf(kept({}), 'src/other.ts', 'export const mend = () => 1;')).toBe('tooling');
    expect(contextOf(kept({ start: 'node dist/main.js' }), 'src/other.ts', 'export const mend = () => 1;')).toBe('server');
  });

  it('includes scripts-deploy/, but not script-runner/', () => {
    expect(contextOf(service, 'scripts-deploy/verify.ts', 'export const verify = () => fetch(url);')).toBe('tooling');
    expect(contextOf(service, 'script-runner/run.ts', 'export const run = () => fetch(url);')).toBe('server');
  });

  it('includes a package that only runs a script, unless it is deployed or importable', () => {
    const within = (more: object, files: Readonly<Record<string, string>> = {}): string =>
      contextOf(
        {
          ...service,
          ...files,
          'accounts/package.json': manifest({
            name: 'import_accounts',
            dependencies: { 'node-fetch': '3' },
            scripts: { test: 'echo "no tests"', accounts: 'node accounts' },
            ...more,
          }),
        },
        'accounts/lib/login.js',
        'export default () => fetch(url);',
      );
    expect(within({})).toBe('tooling');
    expect(within({}, { 'accounts/Dockerfile': 'CMD ["node", "accounts"]' })).toBe('server');
    expect(within({ scripts: { start: 'node accounts' } })).toBe('server');
    expect(within({ scripts: { accounts: 'node accounts', deploy: 'sls deploy' } })).toBe('server');
    expect(within({ main: 'lib/login.js' })).toBe('server');
    expect(within({ dependencies: { pg: '8' } })).toBe('server');
  });

  it('includes ESLint config, CLI, scaffolding and documentation packages', () => {
    expect(
      contextOf(
        { 'packages/x/package.json': manifest({ name: '@acme/eslint-config', dependencies: { eslint: '9' } }) },
        'packages/x/index.js',
      ),
    ).toBe('tooling');
    expect(
      contextOf(
        { 'packages/x/package.json': manifest({ name: 'kit', private: true, bin: 'x', dependencies: { commander: '1' } }) },
        'packages/x/src/a.ts',
      ),
    ).toBe('tooling');
    expect(
      contextOf(
        { 'packages/x/package.json': manifest({ name: 'create-acme-app', bin: 'x', dependencies: { execa: '9' } }) },
        'packages/x/src/download.ts',
      ),
    ).toBe('tooling');
    expect(
      contextOf(
        { 'packages/x/package.json': manifest({ name: 'create-order', private: true, dependencies: { 'aws-lambda': '1' } }) },
        'packages/x/src/handler.ts',
      ),
    ).toMatch(/^server/);
    expect(
      contextOf(
        {
          'packages/x/package.json': manifest({ name: 'worker', private: true, bin: 'x', dependencies: { commander: '1', kafkajs: '2' } }),
        },
        'packages/x/src/a.ts',
      ),
    ).toBe('server');
    expect(
      contextOf(
        { 'website/package.json': manifest({ name: 'website', private: true, dependencies: { '@docusaurus/core': '3' } }) },
        'website/src/a.ts',
      ),
    ).toBe('tooling');
    expect(
      contextOf(
        { 'package.json': manifest({ name: 'api', private: true, dependencies: { express: '5' }, devDependencies: { typedoc: '1' } }) },
        'src/a.ts',
      ),
    ).toBe('server');
  });
});

describe('non-server code among server sources', () => {
  const seeds = "export async function seed(db) { await db('owners').insert([]); }";
  const probe = "http.get('http://localhost:8080', ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1));";
  it.each([
    ['src/database/seeds/demo/20260105120000_owners.ts', seeds, 'tooling'],
    ['src/garden/seeds/catalog/prices.ts', seeds, 'server'],
    ['src/prisma/seed.ts', seeds, 'tooling'],
    ['server/healthcheck.js', probe, 'tooling'],
    ['docker/shopHealthCheck.js', probe, 'tooling'],
    ['docker/shopHealthCheck.js', `${probe} setInterval(again, 1000);`, 'server'],
    ['server/healthcheck.js', `export const probe = () => { ${probe} };`, 'server'],
    ['src/scripts/repair/index.ts', '(async () => {\n  await repair();\n})();', 'tooling'],
    ['mocha_spec/triggers/start.js', '', 'test'],
    ['src/search.integ.ts', '', 'test'],
    ['src/search-cases.ts', "describe.skipIf(!online)(\n  'search', () => {\n    it('finds', () => {});\n});", 'test'],
    ['packages/app-mock-gameserver/src/socket.ts', '', 'test'],
    [
      'src/use-notices.ts',
      "import { useQuery } from '@tanstack/react-query';\nexport const useNotices = () => useQuery<Notice[]>(['notices'], load);",
      'browser',
    ],
    ['src/prefetch.ts', "import { QueryClient } from '@tanstack/react-query';\nexport const client = new QueryClient();", 'server'],
  ])('%s: %s', (path, text, context) => {
    expect(contextOf(service, path, text)).toBe(context);
  });

  it('a private bin with prompts is tooling unless it depends on pg', () => {
    const release = (dependencies: object) => ({ 'release/package.json': manifest({ private: true, bin: 'src/index.js', dependencies }) });
    expect(contextOf(release({ 'readline-sync': '1' }), 'release/src/notes.js')).toBe('tooling');
    expect(contextOf(release({ 'readline-sync': '1', pg: '8' }), 'release/src/notes.js')).toBe('server');
  });

  it('a package named like a tool is server code when it has server dependencies', () => {
    const named = (name: string, dependencies: object) =>
      contextOf({ 'part/package.json': manifest({ name, private: true, dependencies }) }, 'part/src/orders.ts');
    expect(named('@acme/shop-infra', { 'aws-cdk-lib': '2' })).toBe('tooling');
    expect(named('@acme/shop-infra-billing', { 'aws-cdk-lib': '2', '@aws-sdk/client-dynamodb': '3' })).toBe('server');
    expect(named('@acme/remark-pages', { unified: '11' })).toBe('tooling');
    expect(named('@acme/remark-pages', { express: '5' })).toBe('server');
  });

  it('a private package in bin/ is tooling', () => {
    expect(contextOf({ 'bin/package.json': manifest({ private: true, dependencies: { ws: '8' } }) }, 'bin/profiler/client.ts')).toBe(
      'tooling',
    );
  });
});
