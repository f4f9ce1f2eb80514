import { describe, expect, it } from 'vitest';
import { namesModule, namesPath } from '../../src/reachability/syntax/mentions.ts';
import {
  commentsOutImport,
  exportsName,
  hasExports,
  importAliasesOf,
  passesNamespaceOn,
  reExportsAll,
  reExportsWithAlias,
} from '../../src/reachability/syntax/module-links.ts';
import type { Source } from '../../src/reachability/syntax/source.ts';
import { usesOf } from '../../src/reachability/syntax/uses.ts';

const file = (text: string, extension = 'ts'): Source => ({ path: `src/a.${extension}`, text });

describe('a name', () => {
  it.each([
    ['after a comment marker in a string', 'ts', "log('a // b', pay());"],
    ['after a regular expression with a quote', 'ts', "text.replace(/from '/, pay('x'));"],
    ['after a regular expression with slashes', 'ts', 'text.split(/[ //]/).map(pay);'],
    ['in a nested template', 'ts', 'const page = `${rows.map((row) => `\n  * ${pay(row)}`)}`;'],
    ['in quotes in a template', 'ts', "const sql = `select * from '${pay()}'`;"],
    ['after a comment marker in JSX text', 'tsx', 'const row = <p>net // gross {pay()}</p>;'],
    ['between comment markers in JSX text', 'js', 'const row = <p>\n/* {pay()} */</p>;'],
    ['after a block comment', 'ts', '/* first */ pay();'],
    ['on a line that continues a product', 'ts', 'const total = 2\n  * pay();'],
    ['in an exported arrow function', 'js', 'module.exports = { run: () => pay() };'],
    ['as an argument in an export', 'js', 'module.exports = { pay: task(1, pay) };'],
    ['in an export that continues', 'js', 'exports.run = pay\n  .bind(null);'],
    ['in a call whose type is tested', 'js', "if (typeof pay() === 'string') stop();"],
    ['in a test of its type', 'ts', "if (typeof billing.pay === 'function') stop();"],
    ['in a reversed test of its type', 'js', "if ('function' != typeof billing.pay) stop();"],
    ['in a block of code that is switched off', 'ts', '/*\npay();\n*/'],
    ['in a string', 'ts', "register('billing.pay');"],
    ['in the markup of a component', 'vue', "<script>\nimport { pay } from './a';\n</script>\n<p>https://a.dev {{ pay() }}</p>"],
    ['after a comment that never closes', 'ts', '/* \npay();'],
  ])('is used %s', (_, extension, text) => {
    expect(usesOf(file(text, extension), 'pay')).toEqual([text.lastIndexOf('pay')]);
    // A long text takes none of the shortcuts that avoid the tokeniser.
    expect(usesOf(file(text.padEnd(50_000), extension), 'pay')).toEqual([text.lastIndexOf('pay')]);
  });

  it.each([
    ['ts', '/* pay\n * pay()\nrun(); */'],
    ['ts', "/*\nimport { pay } from './pay';\n*/"],
    ['ts', 'run()// pay()'],
    ['ts', "const quote = /'/; /* pay() */"],
    ['ts', 'const half = total! / 2; // pay()'],
    ['ts', 'const order = <Order>row; // pay()'],
    ['tsx', 'const same = <T,>(item: T) => item; // pay()'],
    ['tsx', "const row = <p>it's {/* pay() */}</p>;"],
    ['astro', '---\n// pay()\n---\n<p></p>'],
    ['ts', "import {\n  refund, // don't; really\n  pay,\n} from './pay';"],
    ['ts', "import pay = require('./pay');"],
    ['ts', "export { /* {} */ pay } from './pay';"],
    ['ts', 'interface Till extends Base<Map<string, { id: 1 }>> {\npay(): void }'],
    ['ts', 'type Charge = typeof billing.pay;'],
    ['js', "const { pay } = require('./pay');"],
    ['js', 'module.exports = { pay, charge: pay, };'],
    ['js', 'exports.pay = pay\nexports.charge = pay'],
  ])('is not used in the %s file %j', (extension, text) => {
    expect(usesOf(file(text, extension), 'pay')).toEqual([]);
  });

  it('is used after a literal of many megabytes', () => {
    const text = `const data = '${'\\n'.repeat(5_000_000)}'; pay();`;
    expect(usesOf(file(text), 'pay')).toEqual([text.indexOf('pay')]);
  });
});

describe.each<[string, (source: Source) => boolean]>([
  ["import { /* it's */ pay\n  as charge } from './billing';", (source) => importAliasesOf(source, 'pay').includes('charge')],
  ["const {pay:charge} = require('./billing');", (source) => importAliasesOf(source, 'pay').includes('charge')],
  ["export { pay as charge } from './billing';", (source) => reExportsWithAlias(source, 'pay')],
  ["export * from './billing';", (source) => reExportsAll(source, 'src/billing.ts')],
  ["import * as billing from './billing'; use([ // all\n billing]);", (source) => passesNamespaceOn(source, 'src/billing.ts')],
  ['module.exports = { pay };', (source) => exportsName(source, 'pay')],
  ['export const pay = 1;', hasExports],
])('%j', (statement, isSeen) => {
  it('counts in code', () => {
    expect(isSeen(file(`${'run();\n'.repeat(100)}${statement}`))).toBe(true);
  });

  it('does not count in a comment or a template', () => {
    expect(isSeen(file(statement.replace(/^/gm, '// ')))).toBe(false);
    expect(isSeen(file(`write(\`\n${statement}\n${'run();\n'.repeat(100)}\`);`))).toBe(false);
  });
});

it.each([
  ["/* thread */ new Worker('./billing.js');", true, true],
  ['run(); // see billing.js', false, false],
  ["import './billing.js';", false, true],
  ["import './billing.types';", false, false],
])('%j names the path: %s, the module: %s', (text, path, module) => {
  expect([namesPath(file(text), 'src/billing.ts'), namesModule(file(text), 'billing')]).toEqual([path, module]);
});

it('tells a commented-out import from one in a template', () => {
  expect(commentsOutImport(file("// import './billing';"), 'billing')).toBe(true);
  expect(commentsOutImport(file("write(`\n// import './billing';\n`);"), 'billing')).toBe(false);
});
