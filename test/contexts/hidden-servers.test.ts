import { expect, it } from 'vitest';
import { reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CALL = "export const load = () => fetch('https://rates.acme.io');";
const serving = (imports: string): string => `${imports} import express from 'express'; express().get('/', load).listen(3000);`;
const SERVICE = JSON.stringify({ scripts: { start: 'node src/main.js' }, dependencies: { express: '5' } });

it.each([
  ['src/shipping/third-party/rates.js', '', true, true],
  ['third-party/rates.js', '', true, false],
  ['src/specs.js', '', true, true],
  ['src/blood-test.js', '', true, true],
  ['src/specs.js', '', false, false],
  ['src/rates.spec.js', '', true, false],
  ['test/specs.js', '', true, false],
  ['src/rates.js', "import ora from 'ora';", true, true],
  ['src/rates.js', "import ora from 'ora';", false, false],
  ['src/rates.js', "import inquirer from 'inquirer';", true, false],
  ['vitest.db.setup.js', '', true, false],
  ['db.setup.js', '', true, true],
])('%s with "%s", imported: %s, is judged: %s', async (file, imports, isImported, isJudged) => {
  const root = scratch({
    'package.json': SERVICE,
    'src/main.js': serving(isImported ? `import { load } from '../${file}';` : ''),
    [file]: `${imports} ${CALL} load();`,
  });
  expect(await reported(root)).toEqual(isJudged ? [`${file}:1`] : []);
});

it('judges what a module with a progress bar imports, without a start script', async () => {
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: { express: '5' } }),
    'src/main.js': serving("import { load } from './progress.js';"),
    'src/progress.js': "import ora from 'ora';\nexport { load } from './rates.js';",
    'src/rates.js': CALL,
  });
  expect(await reported(root)).toEqual(['src/rates.js:1']);
});

it.each([
  ['@feathersjs/koa', true],
  ['pg-boss', true],
  ['mqtt', false],
  ['pg', false],
])('a package with a bin, a spinner and %s is judged: %s', async (library, isJudged) => {
  const root = scratch({
    'package.json': JSON.stringify({ name: 'desk', bin: 'bin/desk.js', dependencies: { commander: '*', ora: '*', [library]: '*' } }),
    'bin/desk.js': "#!/usr/bin/env node\nimport { load } from '../src/app.js';\nload();",
    'src/app.js': `import library from '${library}'; ${CALL}`,
  });
  expect(await reported(root)).toEqual(isJudged ? ['src/app.js:1'] : []);
});
