import path from 'node:path';
import js from '@eslint/js';
import typescriptParser from '@typescript-eslint/parser';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import plugin from '../../src/eslint/index.ts';
import { loadEslint9 } from '../support/eslint-versions.ts';
import { scratch } from '../support/scratch.ts';

const RULE = 'fallacies/require-timeout';
const CALL = "export const load = (): Promise<Response> => fetch('https://stock.acme.dev/items');";
const TRICKY = [
  '\uFEFF#!/usr/bin/env node',
  '/** doc */ const a: string = "// no" + \'/* no */\'; // yes\r',
  'const b = `// no ${/* yes */ a /* yes */} /* no */ ${a}//`; /**//* yes *///yes',
  'const c = /[/*]\\/*/u, d = 4 / /* yes */ 2, e = /x//* yes */.source; // yes\u2028// yes',
  'function f(/* yes */) { /* yes\n\n // inside */ }',
  'const g = <p /* yes */ title="// no">// no {/* yes */} /* no */<br/>/* no */</p>; //',
  '// yes',
].join('\n');

describe.each([
  ['9', loadEslint9().Linter],
  ['10', Linter],
])('configs.parser in ESLint %s', (_version, Engine) => {
  /** The text is unsaved: the file on disk is empty. */
  function lint(text: string, name = 'load.ts', more: Linter.Config = plugin.configs.editor) {
    const cwd = scratch({ 'package.json': '{}', [name]: '' });
    const linter = new Engine({ cwd });
    const config = [plugin.configs.parser, { linterOptions: { reportUnusedDisableDirectives: true } }, more];
    const messages = linter.verify(text, config, path.join(cwd, name));
    return { linter, messages, shown: messages.map(({ line, ruleId, message }) => `${line} ${ruleId ?? message}`) };
  }

  it.each(['ts', 'tsx', 'mts', 'cts'])('reports in a .%s file as under typescript-eslint, with the suggestion', (extension) => {
    const { messages } = lint(CALL, `load.${extension}`);
    expect(messages).toMatchObject([{ ruleId: RULE, suggestions: [{ fix: { text: expect.stringContaining('AbortSignal') as string } }] }]);
    const other = { ...plugin.configs.editor, languageOptions: { parser: typescriptParser } };
    expect(messages).toEqual(lint(CALL, `load.${extension}`, other).messages);
  });

  it.each([
    [`${CALL} // eslint-disable-line ${RULE}`, []],
    [`// eslint-disable-next-line ${RULE} -- a reason\n${CALL}`, []],
    [`/* eslint-disable ${RULE} */\n${CALL}\n/* eslint-enable ${RULE} */\n${CALL.replace('load', 'other')}`, [`4 ${RULE}`]],
    [`/* eslint ${RULE}: off */\n${CALL}`, []],
    [`// fallacies-ignore-next-line require-timeout -- the proxy limits it\n${CALL}`, []],
    [`const text = '/* eslint-disable */';\n${CALL}`, [`2 ${RULE}`]],
    [`// eslint-disable-next-line ${RULE}\nexport const one = <number>1;`, [expect.stringMatching(/^1 Unused eslint-disable/)]],
  ])('applies the comments of %j', (text, expected) => {
    expect(lint(text).shown).toEqual(expected);
  });

  it('finds the comments that typescript-eslint finds', () => {
    const commentsWith = (more: Linter.Config) => lint(TRICKY, 'view.tsx', more).linter.getSourceCode().getAllComments();
    expect(commentsWith({})).toHaveLength(18);
    expect(commentsWith({})).toEqual(commentsWith({ languageOptions: { parser: typescriptParser } }));
  });

  it.each([
    ['const a = ;', 11, 'Expression expected.'],
    ['/* open', 8, "'*/' expected."],
  ])('reports %j as a parsing error', (text, column, message) => {
    expect(lint(`${CALL}\n${text}`).messages).toMatchObject([{ fatal: true, line: 2, column, message: `Parsing error: ${message}` }]);
  });

  it.each(['', CALL, `${CALL}\n\n\n`, `/* global a */\n  /* exported b */\n${CALL}`, TRICKY])('crashes no core rule on %j', (text) => {
    const rules = Object.fromEntries(Object.keys(js.configs.all.rules).map((id) => [id, 'warn' as const]));
    expect(lint(text, 'view.tsx', { rules }).messages.filter(({ fatal }) => fatal)).toEqual([]);
  });
});
