import { describe, expect, it } from 'vitest';
import { ASK, reportedUnder } from '../support/grown-service.ts';

type Files = Readonly<Record<string, string>>;

const manifest = (more: object = {}): string =>
  JSON.stringify({ name: 'parcels', private: true, dependencies: { express: '5', pg: '8' }, ...more });
const reported = reportedUnder(manifest());

describe('a module that is no longer loaded', () => {
  it('is not reported when its import is commented out, unless a Procfile starts it', async () => {
    const files = { 'src/outbox/drain.ts': `export const timer = setInterval(() => ${ASK}, 1000);\n` };
    expect(await reported("// import './outbox/drain';", files)).toEqual([]);
    expect(await reported("import './outbox/drain';", files)).toEqual(['src/outbox/drain.ts']);
    expect(await reported("// import './outbox/drain';", { ...files, Procfile: 'drain: node dist/outbox/drain.js\n' })).toEqual([
      'src/outbox/drain.ts',
    ]);
  });

  it('is not reported when only its type is imported while its siblings are loaded', async () => {
    const names = ['air', 'rail', 'road'];
    const start = `${names.map((name) => `import './ways/${name}';`).join('\n')}\nimport type Sea from './ways/sea';`;
    const files = {
      ...Object.fromEntries(names.map((name) => [`src/ways/${name}.ts`, 'export default 1;\n'])),
      'src/ways/sea.ts': `export default () => ${ASK};\n`,
    };
    expect(await reported(start, files)).toEqual([]);
    expect(await reported(`${start}\nawait import(\`./ways/\${process.env.WAY}\`);`, files)).toEqual(['src/ways/sea.ts']);
  });
});

describe('a script outside the script directories', () => {
  const ends = `import { zone } from './src/zone';\nawait ${ASK}.then(zone);\nprocess.exit(0);\n`;
  const prints = `const answer = await ${ASK};\nconsole.log(answer.status);\n`;
  const zone = { 'src/zone.ts': 'export const zone = () => 1;\n' };

  it('is not reported when it exits, or prints and imports no service code', async () => {
    expect(await reported('', { ...zone, 'mend-labels.js': ends, 'look-at-due.js': prints })).toEqual([]);
  });

  it.each<[string, string, string, Files]>([
    ['a chart starts it', 'mend-labels.js', ends, { 'deploy/mend.yaml': 'command: [node, mend-labels.js]\n' }],
    ['its name speaks of a schedule', 'cron-labels.js', ends, {}],
    ['it ends when it is told to', 'labels.js', `await ${ASK};\nprocess.on('SIGTERM', () => process.exit(0));\n`, {}],
    ['it may start a part of the service', 'labels.js', `import { zone } from './src/zone';\nzone();\n${prints}`, {}],
  ])('is reported when %s', async (_, path, text, more) => {
    expect(await reported('', { ...zone, [path]: text, ...more })).toEqual([path]);
  });
});

describe('an uncalled function', () => {
  const start = "import { Desk } from './desk';\nnew Desk().open();";
  const desk = `export class Desk {\n  open() {}\n  async branches() {\n    return ${ASK};\n  }\n}\n`;

  it('is unused in a server whose manifest has exports but no files list', async () => {
    const by = (more: object) =>
      reported(start, {
        'src/desk.ts': desk,
        'package.json': manifest({ private: false, exports: './dist/main.js', scripts: { start: 'node dist/main.js' }, ...more }),
      });
    expect(await by({})).toEqual([]);
    expect(await by({ files: ['dist'] })).toEqual(['src/desk.ts']);
  });

  it('is unused though an interface has a member of its name', async () => {
    const rates = { 'src/rates.ts': `export const zone = () => 1;\nexport const quote = async () => ${ASK};\n` };
    const declared = "import * as rates from './rates';\ninterface Carrier {\n  quote(): number;\n}\nrates.zone();";
    expect(await reported(declared, rates)).toEqual([]);
    expect(await reported(`${declared}\nrates.quote();`, rates)).toEqual(['src/rates.ts']);
  });
});
