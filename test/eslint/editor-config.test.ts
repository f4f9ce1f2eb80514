/** `configs.editor` is `configs.check` with hotspots. */
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Linter } from 'eslint';
import { expect, it, vi } from 'vitest';
import { chooseRules, Workspace } from '../../src/engine/index.ts';
import { provenanceOf } from '../../src/engine/provenance.ts';
import plugin from '../../src/eslint/index.ts';
import { scratch } from '../support/scratch.ts';

// As in a repository without settings, so that these configs list only the default rules.
const started = vi.spyOn(process, 'cwd').mockReturnValue(tmpdir());
const { check, editor } = plugin.configs;
started.mockRestore();
const WAIT = 'export async function wait(step) { const start = Date.now(); while (Date.now() - start < 5000) await step(); }';
const LEDGER = "import { LedgerClient } from 'ledger-sdk';\nexport const ledger = new LedgerClient({\n  apiKey: 'k',\n});\n";
const LONG_CALL = "export const load = () => fetch('https://stock.example/items', {  \n  method: 'GET',\n});\n";

function lint(text, configs, files = {}) {
  const cwd = scratch({ '.git/': '', 'package.json': '{}', 'a.js': text, ...files });
  return new Linter({ cwd }).verify(text, configs, path.join(cwd, 'a.js'));
}
const rulesOf = (messages) => messages.map(({ ruleId }) => ruleId);

it('differs from check only in the hotspots, and runs the rules of the settings', () => {
  expect({ ...editor.rules, 'fallacies/hotspots': null }).toEqual({ ...check.rules, 'fallacies/hotspots': null });
  expect([rulesOf(lint(LEDGER, [editor])), lint(LEDGER, [check])]).toEqual([['fallacies/hotspots'], []]);
  const settings = { 'fallacies.config.json': '{ "rules": { "no-wall-clock-duration": "error" } }' };
  expect(lint(WAIT, [editor], settings)).toEqual(lint(WAIT, [check], settings));
  expect([lint(WAIT, [editor], settings).length, lint(WAIT, [editor]).length]).toEqual([1, 0]);
});

it("reads no other file than the imports under 'fallacies/project': false", () => {
  const alone = { settings: { 'fallacies/project': false } };
  // These settings would stop any run that surveys the repository.
  const elsewhere = { 'other/b.js': '', 'other/fallacies.config.json': '{' };
  expect(rulesOf(lint(LEDGER, [editor, alone], elsewhere))).toEqual(['fallacies/hotspots']);
  expect(lint(LEDGER, [editor], elsewhere)[0].messageId).toBe('unusableInput');
});

it.each(['// eslint-disable-next-line fallacies/hotspots\n', '/* eslint-disable fallacies/hotspots */\n'])(
  'the comment %j is used under both configs',
  (comment) => {
    const text = LEDGER.replace('export', `${comment}export`);
    expect([lint(text, [editor]), lint(text, [check])]).toEqual([[], []]);
  },
);

it('a fallacies-ignore comment silences a hotspot', () => {
  expect(lint(LEDGER.replace('export', '// fallacies-ignore-next-line require-timeout -- It has a default.\nexport'), [editor])).toEqual(
    [],
  );
});

it.each([
  [LONG_CALL, 1],
  [LEDGER, 2],
])('a mark ends with its first line: %#', (text, line) => {
  const endColumn = text.split('\n')[line - 1].trimEnd().length + 1;
  expect(lint(text, [editor])).toMatchObject([{ line, endLine: line, endColumn }]);
});

it('a disable comment for fails-check silences nothing, and the error names the rule to disable', () => {
  const settings = { 'fallacies.config.json': '{ "rules": { "no-wall-clock-duration": "error" } }' };
  const messages = lint(`// eslint-disable-next-line fallacies/fails-check\n${WAIT}`, [check], settings);
  expect(messages.filter(({ severity }) => severity === 2)).toMatchObject([
    { message: expect.stringContaining('name fallacies/no-wall-clock-duration in the eslint-disable comment') },
  ]);
});

it.each([{ fallacies: { rules: { 'require-jiter': 'off' } } }, { 'fallacies/project': 'no' }])(
  "a mistake in ESLint's settings gives one error, and the user's rules still run: %j",
  (settings) => {
    const messages = lint('export const isOne = (n) => n == 1;', [editor, { settings, rules: { eqeqeq: 'error' } }]);
    expect(rulesOf(messages)).toEqual(['fallacies/fails-check', 'eqeqeq']);
  },
);

it('a full run never continues a program that has seen an unsaved text', () => {
  const cwd = scratch({ '.git/': '', 'package.json': '{}', 'a.js': '', 'b.js': '' });
  const workspace = new Workspace({ root: cwd, contexts: ['server'] }, { keepsProgram: true });
  const choice = (settings) => chooseRules({}, settings);
  workspace.revision.brokenIn('a.js', choice);
  workspace.revisionWith('a.js', LONG_CALL).brokenIn('a.js', choice);
  workspace.revision.brokenIn('b.js', choice);
  expect(workspace.revision.world.isContinued).toBe(true);
  expect(provenanceOf(workspace.revision.analyse()).world.isContinued).toBe(false);
});
