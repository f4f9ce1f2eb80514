import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { installLanguageServer, startLanguageServer, type Range } from '../../bench/editor/language-server.ts';
import { CHECKOUT, checkoutService, PAYMENTS } from '../support/checkout-service.ts';
import { runDist } from '../support/dist-cli.ts';
import { ESLINT_FOLDERS } from '../support/eslint-versions.ts';
import { scratch } from '../support/scratch.ts';

interface TextEdit {
  readonly range: Range;
  readonly newText: string;
}
interface CodeAction {
  readonly command: { readonly command: string };
}

// Here, the download does not count towards a test's timeout.
await installLanguageServer();

const project = path.resolve(import.meta.dirname, '../..');
const url = (...parts: string[]): string => pathToFileURL(path.join(...parts)).href;
const CONFIG = `import parser from '${url(createRequire(import.meta.url).resolve('@typescript-eslint/parser'))}';
import fallacies from '${url(project, 'dist/index.js')}';
export default [{ files: ['**/*.ts'], languageOptions: { parser } }, fallacies.configs.recommended];
`;

/** Starts the server, and opens one document in it as an editor does. */
async function openInEditor(root: string, file: string, initialText: string) {
  const { connection, open, stop } = await startLanguageServer(root);
  onTestFinished(stop);
  const { uri, diagnostics, change: send } = await open(file, initialText);
  let text = initialText;

  async function change(newText: string): Promise<void> {
    text = newText;
    await send(text);
  }

  async function applyQuickFix(code: string): Promise<string> {
    const chosen = (await diagnostics()).filter((diagnostic) => diagnostic.code === code);
    const request = { textDocument: { uri }, range: chosen[0]?.range, context: { diagnostics: chosen } };
    const actions = await connection.sendRequest<CodeAction[]>('textDocument/codeAction', request);
    const action = actions.find(({ command }) => command.command === 'eslint.applySuggestion');
    await connection.sendRequest('workspace/executeCommand', action?.command);
    return text;
  }

  connection.onRequest('workspace/applyEdit', async ({ edit }: { edit: { documentChanges: { edits: TextEdit[] }[] } }) => {
    await change(edit.documentChanges.flatMap(({ edits }) => edits).reduceRight(applyEdit, text));
    return { applied: true };
  });
  const problems = async () => (await diagnostics()).map(({ code, range }) => `${range.start.line + 1} ${code}`);
  return { change, applyQuickFix, problems };
}

function applyEdit(text: string, { range, newText }: TextEdit): string {
  const offsetOf = ({ line, character }: Range['start']): number =>
    text.split('\n', line).reduce((offset, { length }) => offset + length + 1, character);
  return text.slice(0, offsetOf(range.start)) + newText + text.slice(offsetOf(range.end));
}

describe.each(['eslint9', 'eslint'] as const)('the ESLint language server with %s', (linter) => {
  function install(files: Readonly<Record<string, string>>): string {
    const root = scratch(files);
    mkdirSync(path.join(root, 'node_modules'));
    symlinkSync(ESLINT_FOLDERS[linter], path.join(root, 'node_modules/eslint'), 'junction');
    return root;
  }

  it('under configs.editor marks a hotspot in a loose file until it is answered', async () => {
    const text = "import { LedgerClient } from 'ledger-sdk';\nexport const ledger = new LedgerClient({ apiKey: 'k' });\n";
    const root = install({ 'ledger.ts': text, 'eslint.config.mjs': CONFIG.replace('configs.recommended', 'configs.editor') });
    const editor = await openInEditor(root, 'ledger.ts', text);
    expect(await editor.problems()).toEqual(['2 fallacies/hotspots']);

    const [fingerprint = ''] = /[\da-f]{32}/.exec(runDist(['check', '--json', '--show', 'hotspots'], { cwd: root }).stdout) ?? [];
    const unfinished = `version: 1\nhotspots:\n  "${fingerprint}": { answer: yes, why: Checked., by: ops, expires: 2999-01-01`;
    writeFileSync(path.join(root, 'design-review.yml'), unfinished);
    await editor.change(`\n${text}`);
    expect(await editor.problems()).toEqual(['3 fallacies/hotspots']);

    writeFileSync(path.join(root, 'design-review.yml'), `${unfinished} }\n`);
    expect(await editor.problems()).toEqual([]);
  });

  it('under configs.parser follows unsaved text, applies a quick fix and obeys a disable comment', async () => {
    const config = `import fallacies from '${url(project, 'dist/index.js')}';
      export default [fallacies.configs.parser, fallacies.configs.editor];`;
    const saved = 'export const limit: number = 1;\n';
    const unsaved = `${saved}await fetch('https://stock.example/items');\n`;
    const editor = await openInEditor(install({ 'package.json': '{}', 'load.ts': saved, 'eslint.config.mjs': config }), 'load.ts', saved);
    expect(await editor.problems()).toEqual([]);

    await editor.change(unsaved);
    expect(await editor.problems()).toEqual(['2 fallacies/require-timeout']);
    expect(await editor.applyQuickFix('fallacies/require-timeout')).toContain("items', { signal: AbortSignal.timeout(30000) });");
    expect(await editor.problems()).toEqual([]);

    await editor.change(unsaved.replace('await', '// eslint-disable-next-line fallacies/require-timeout\nawait'));
    expect(await editor.problems()).toEqual([]);
  });

  it.each([
    ['fallacies.config.json', '{ "rules": { "require-jiter": "off" } }'],
    ['fallacies-baseline.json', '<<<<<<< HEAD\n{}\n=======\n{}\n>>>>>>> other\n'],
  ])("shows one error for a broken %s, beside the user's own rules", async (file, broken) => {
    const text = "\nexport const load = (id) => id == 1 && fetch('https://stock.example/items');\n";
    const config = CONFIG.replace('fallacies.configs.recommended', "{ rules: { eqeqeq: 'error' } }, fallacies.configs.editor");
    const root = install({ 'package.json': '{}', 'load.ts': text, 'eslint.config.mjs': config });
    const editor = await openInEditor(root, 'load.ts', text);
    expect(await editor.problems()).toEqual(['2 eqeqeq', '2 fallacies/require-timeout']);
    writeFileSync(path.join(root, file), broken);
    await editor.change(`${text} `);
    expect(await editor.problems()).toEqual(['1 fallacies/fails-check', '2 eqeqeq']);
  });

  it('offers and applies a quick fix with no save, where only another file proves the finding', async () => {
    const client = `import { S3Client } from '@aws-sdk/client-s3';\nexport const open = () => new S3Client({ region: 'eu-west-1' });\n`;
    const caller = `import { DeleteObjectCommand } from '@aws-sdk/client-s3';
      import { open } from './client';
      export const remove = (Key) => open().send(new DeleteObjectCommand({ Bucket: 'files', Key }));`;
    const manifest = '{ "dependencies": { "@aws-sdk/client-s3": "^3.900.0" } }';
    const root = install({ 'package.json': manifest, 'client.ts': client, 'caller.ts': caller, 'eslint.config.mjs': CONFIG });
    const editor = await openInEditor(root, 'client.ts', client);
    await editor.change(`// A note.\n${client}`);
    expect(await editor.problems()).toEqual(['3 fallacies/require-timeout']);
    expect(await editor.applyQuickFix('fallacies/require-timeout')).toContain('Timeout');
    expect(await editor.problems()).toEqual([]);
  });

  it('reports on open, follows an edit, applies a quick fix and sees a save', async () => {
    const root = install({ ...checkoutService, 'eslint.config.mjs': CONFIG });
    const editor = await openInEditor(root, 'src/checkout.ts', CHECKOUT);
    expect(await editor.problems()).toEqual(['11 fallacies/no-remote-call-in-transaction']);

    await editor.change(`await fetch('https://stock.example/items');\n${CHECKOUT}`);
    expect(await editor.problems()).toEqual(['1 fallacies/require-timeout', '12 fallacies/no-remote-call-in-transaction']);

    expect(await editor.applyQuickFix('fallacies/require-timeout')).toContain("items', { signal: AbortSignal.timeout(30000) });");
    expect(await editor.problems()).toEqual(['12 fallacies/no-remote-call-in-transaction']);

    writeFileSync(path.join(root, 'src/payments.ts'), PAYMENTS.replace(/await fetch.*/, ''));
    await editor.change(CHECKOUT);
    expect(await editor.problems()).toEqual([]);
  });
});
