import { describe, expect, it } from 'vitest';
import { ASK, reportedUnder } from '../support/grown-service.ts';

const manifest = (scripts: object = {}): string =>
  JSON.stringify({ name: 'parcels', private: true, scripts, dependencies: { express: '5', pg: '8', typeorm: '0.3.20' } });
const reported = reportedUnder(manifest());

describe('a matching name does not count as a use', () => {
  it('when it names a class field', async () => {
    const by = (field: string) =>
      reported("import { zone } from './rates';\nimport { Desk } from './desk';\nzone(new Desk());", {
        'src/rates.ts': `export const zone = () => 1;\nexport const quote = async () => ${ASK};\n`,
        'src/desk.ts': `import * as rates from './rates';\nexport class Desk {\n  private quote = ${field};\n}\n`,
      });
    expect(await by('async () => 1')).toEqual([]);
    expect(await by('rates.quote')).toEqual(['src/rates.ts']);
  });

  it('when it is only a prefix of an imported file name', async () => {
    const beside = ['one', 'two', 'three'];
    const by = (line: string) =>
      reported(`${beside.map((name) => `import './clients/${name}';\n`).join('')}import './clients/rates.types';\n${line}`, {
        ...Object.fromEntries([...beside, 'rates.types'].map((name) => [`src/clients/${name}.ts`, 'export const some = 1;\n'])),
        'src/clients/rates.ts': `export default async () => ${ASK};\n`,
      });
    expect(await by('')).toEqual([]);
    expect(await by("deploy({ entry: 'clients/rates.default' });")).toEqual(['src/clients/rates.ts']);
    expect(await by("import rates from '#unknown/rates';")).toEqual(['src/clients/rates.ts']);
  });
});

describe('a server whose manifest lists its files', () => {
  const by = (more: object) =>
    reported("import { zone } from './rates';\nzone();", {
      'package.json': JSON.stringify({ name: 'parcels', files: ['dist'], dependencies: { express: '5' }, ...more }),
      'src/rates.ts': `export const zone = () => 1;\nexport class Rates {\n  quote() {\n    return ${ASK};\n  }\n}\nexport const rates = new Rates();\nzone(rates);\n`,
    });

  it('counts as a library only when it has a main entry', async () => {
    expect(await by({})).toEqual([]);
    expect(await by({ main: 'dist/rates.js' })).toEqual(['src/rates.ts']);
  });
});

describe('a data source passed to the migration CLI', () => {
  const source = (given: string): string =>
    `import { DataSource } from 'typeorm';\nexport ${given} new DataSource({ type: 'postgres', host: 'db.parcels' });\n`;
  const told = {
    'package.json': manifest({
      up: 'ts-node node_modules/typeorm/cli.js migration:run -d ./src/db/cli.ts',
      tool: 'ts-node node_modules/typeorm/cli.js',
    }),
  };

  it('is unused even when the CLI has the same file name', async () => {
    const files = { ...told, 'src/db/cli.ts': source('const tables =') };
    expect(await reported('const tables = 1;', files)).toEqual([]);
    expect(await reported("import { tables } from './db/cli';\nawait tables.initialize();", files)).toEqual(['src/db/cli.ts']);
  });

  it('is not re-exported by `export *` when it is the default export', async () => {
    const files = (given: string) => ({ ...told, 'src/db/cli.ts': source(given), 'src/db/index.ts': "export * from './cli';\n" });
    expect(await reported("import './db';", files('default'))).toEqual([]);
    expect(await reported("import { tables } from './db';\nawait tables.initialize();", files('const tables ='))).toEqual([
      'src/db/cli.ts',
    ]);
  });
});

describe('many exports with one name', () => {
  const jobs = Array.from({ length: 80 }, (_, at) => `job${String(at + 10)}`);
  const imports = jobs.map((job) => `import './${job}';\n`).join('');
  const filesOf = (text: string): Record<string, string> => Object.fromEntries(jobs.map((job) => [`src/${job}.ts`, text]));
  const files = filesOf(`export const quote = async () => ${ASK};\nexport const again = () => quote();\n`);

  it('are used only where a call resolves to them', async () => {
    const calls = "import { quote } from './job10';\nimport { quote as last } from './job89';\nquote();\nlast();";
    expect(await reported(imports + calls, files)).toEqual(['src/job10.ts', 'src/job89.ts']);
  });

  it('may all be used by an unresolved call', async () => {
    expect(await reported(`${imports}globalThis.job.quote();`, files)).toHaveLength(jobs.length);
  });

  it('are used as methods by a call on their parent', async () => {
    const heirs = filesOf(`import { Job } from './job';\nexport default class extends Job {\n  quote() { return ${ASK}; }\n}\n`);
    const parent = { 'src/job.ts': 'export class Job {\n  quote() {}\n}\nnew Job().quote();\n' };
    expect(await reported(imports, { ...heirs, ...parent })).toHaveLength(jobs.length);
  });
});

it('follows a cycle of re-exports to a module that is passed on whole, from either end', async () => {
  expect(
    await reported("import './serve';", {
      'src/one.ts': `export * from './other';\nexport const quote = async () => ${ASK};\n`,
      'src/other.ts': `export * from './one';\nexport const zone = async () => ${ASK};\n`,
      'src/serve.ts': "import * as all from './one';\nregister(all);\n",
    }),
  ).toEqual(['src/one.ts', 'src/other.ts']);
});
