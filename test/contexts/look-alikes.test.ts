import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { memoryHost } from '../support/memory-host.ts';

type Files = Readonly<Record<string, string>>;

const manifest = (dependencies: object, more: object = {}): string =>
  JSON.stringify({ name: 'shop', private: true, dependencies, ...more });
const service = { 'package.json': manifest({ express: '5', ioredis: '5' }) };
const both = { 'package.json': manifest({ express: '5', 'react-dom': '19' }) };
const contextOf = (files: Files, path: string, text = ''): string =>
  createClassifier(memoryHost({ ...files, [path]: text }))(path, text).context;
const components = (directory: string): Files =>
  Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`${directory}/${name}.tsx`, '']));

describe('code of a service that looks like something else', () => {
  it.each([
    'src/features/evals/run.ts',
    'src/services/stories/scraper.ts',
    'src/stories/data.ts',
    'src/penetration-tests/orders.service.ts',
  ])('%s is server code', (path) => {
    expect(contextOf(service, path)).toBe('server');
  });

  it.each(['evals/run.ts', 'src/evals/run.ts', 'browser-tests/run.ts', 'src/billing/integration-tests/run.ts'])('%s is a test', (path) => {
    expect(contextOf(service, path)).toBe('test');
  });

  it('importing ioredis-mock makes a file a test unless it also imports ioredis', () => {
    expect(contextOf(service, 'src/cache.ts', "import Redis from 'ioredis';\nimport Mock from 'ioredis-mock';\n")).toBe('server');
    expect(contextOf(service, 'src/cache.ts', "import Mock from 'ioredis-mock';\n")).toBe('test');
  });

  it('window in a comment or as a parameter does not make a file browser code', () => {
    expect(contextOf(both, 'shared/limit.ts', '// Five in each window. Then it refuses.\nexport const most = 5;\n')).toBe('server');
    expect(contextOf(both, 'shared/limit.ts', 'export const left = (window: Period) => window.most - window.used;\n')).toBe('server');
    expect(contextOf(both, 'shared/width.ts', 'export const width = () => window.innerWidth;\n')).toBe('browser');
  });

  it('a file beside generators that npm scripts run is server code', () => {
    const scripts = { 'generate:a': 'tsx vendors/a/schema.ts', 'generate:b': 'tsx vendors/b/schema.ts' };
    expect(contextOf({ 'package.json': manifest({ express: '5' }, { scripts }) }, 'vendors/a/client.ts', 'export const a = 1;')).toBe(
      'server',
    );
  });

  it('a TypeScript file in backend/public is server code', () => {
    const api = { ...service, 'functions/backend/public/app/index.ts': '' };
    expect(contextOf(api, 'functions/backend/public/builds.ts')).toBe('server');
    expect(contextOf(api, 'functions/backend/public/widget.js')).toBe('browser');
  });

  it('a commander program is server code when the start script runs it', () => {
    const commands = "import { program } from 'commander';\nprogram.command('serve').action(serve);\nprogram.parse(process.argv);\n";
    const started = (start: string): Files => ({ 'package.json': manifest({ express: '5' }, { scripts: { start } }) });
    expect(contextOf(started('node dist/main.js serve'), 'src/main.ts', commands)).toBe('server');
    expect(contextOf(started('node --import tsx app'), 'app/index.js', commands)).toBe('server');
    expect(contextOf(started('node dist/server.js'), 'src/main.ts', commands)).toBe('tooling');
  });

  it('a file beside components is server code in a package named backend', () => {
    const mails = (name: string): Files => ({
      [`apps/${name}/package.json`]: manifest({ express: '5', 'react-dom': '19' }),
      ...components(`apps/${name}/src/notices`),
    });
    expect(contextOf(mails('backend'), 'apps/backend/src/notices/job.ts')).toBe('server');
    expect(contextOf(mails('web'), 'apps/web/src/notices/job.ts')).toBe('browser');
  });

  it('a file directly in src/ is server code when src/server exists', () => {
    expect(contextOf({ ...both, ...components('src/views'), 'src/server/queue.ts': '' }, 'src/workers.ts')).toBe('server');
    expect(contextOf({ ...both, ...components('src/views') }, 'src/start.ts')).toBe('browser');
  });
});

describe('code that only looks like server code', () => {
  it('a React Native app that uses TypeORM is browser code', () => {
    expect(
      contextOf({ 'package.json': manifest({ 'react-native': '0.82', typeorm: '0.3' }) }, 'app/orders.ts', "import { In } from 'typeorm';"),
    ).toBe('browser');
  });

  it('a package copied into public/ is browser code', () => {
    expect(
      contextOf(
        { ...service, 'src/public/index.html': '', 'src/public/editor/package.json': manifest({ tslib: '2' }) },
        'src/public/editor/link.js',
      ),
    ).toBe('browser');
    expect(contextOf({ 'apps/public/package.json': manifest({ express: '5' }), 'apps/public/app/a.ts': '' }, 'apps/public/main.ts')).toBe(
      'server',
    );
  });

  it('a tRPC client link is browser code', () => {
    expect(
      contextOf({ ...both, ...components('src/views') }, 'src/views/link.ts', "import { observable } from '@trpc/server/observable';"),
    ).toBe('browser');
  });

  it.each(['services/mock-service/src/bank.ts', 'src/bank/bank.mock.module.ts'])('the mock %s is test code', (path) => {
    expect(contextOf(service, path)).toBe('test');
  });

  it('a migration in a numbered folder or without exports is tooling', () => {
    expect(contextOf(service, 'src/migrations/19-rename-uploads/index.js', 'export default { async up(db) {} };')).toBe('tooling');
    expect(contextOf(service, 'src/migrations/add-keys.ts', 'client.connect(async () => {});')).toBe('tooling');
    expect(contextOf(service, 'src/migrations/index.ts', 'export function up() {}')).toBe('server');
  });
});
