/** A client of the ESLint language server that editors use. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { createMessageConnection, type MessageConnection } from 'vscode-jsonrpc/node';
import { installProgram } from '../../scripts/programs.mjs';

interface Position {
  readonly line: number;
  readonly character: number;
}
export interface Range {
  readonly start: Position;
  readonly end: Position;
}
export interface Diagnostic {
  readonly code: string;
  readonly range: Range;
}

export interface EditorDocument {
  readonly uri: string;
  readonly change: (text: string) => Promise<void>;
  readonly diagnostics: () => Promise<readonly Diagnostic[]>;
  readonly notify: (event: 'didSave' | 'didClose') => Promise<void>;
}

export interface LanguageServer {
  readonly connection: MessageConnection;
  readonly open: (file: string, text: string) => Promise<EditorDocument>;
  /** CPU seconds so far, or megabytes of live heap. */
  readonly usage: (kind: 'cpu' | 'heap') => Promise<number>;
  readonly stop: () => void;
}

const PROBE = new URL('usage-probe.mjs', import.meta.url).href;
const SETTINGS = {
  validate: 'on',
  run: 'onType',
  nodePath: null,
  experimental: {},
  problems: {},
  rulesCustomizations: [],
  codeAction: { disableRuleComment: { enable: false }, showDocumentation: { enable: false } },
};

/** Returns the server's script. */
export async function installLanguageServer(): Promise<string> {
  return path.join(await installProgram('vscode-langservers-extracted'), 'bin/vscode-eslint-language-server');
}

/** `settings` are those of the editor's ESLint extension. */
export async function startLanguageServer(root: string, settings: object = {}, env = process.env): Promise<LanguageServer> {
  const args = ['--expose-gc', '--import', PROBE, await installLanguageServer(), '--stdio'];
  const server = spawn(process.execPath, args, { cwd: root, env, stdio: ['pipe', 'pipe', 'inherit', 'ipc'] });
  if (server.stdout === null || server.stdin === null) throw new Error('the language server did not start');
  const connection = createMessageConnection(server.stdout, server.stdin);
  const workspaceFolder = { uri: pathToFileURL(root).href, name: path.basename(root) };
  // This rejects the pending requests.
  server.on('exit', () => connection.dispose());
  connection.onRequest('client/registerCapability', () => null);
  connection.onRequest('workspace/configuration', () => [{ ...SETTINGS, workspaceFolder, ...settings }]);
  connection.listen();
  await connection.sendRequest('initialize', { processId: process.pid, capabilities: {}, workspaceFolders: [workspaceFolder] });
  await connection.sendNotification('initialized', {});
  return {
    connection,
    open: (file, text) => openDocument(connection, pathToFileURL(path.join(root, file)).href, text),
    async usage(kind) {
      server.send(kind);
      return Number((await once(server, 'message'))[0]);
    },
    stop: () => server.kill(),
  };
}

async function openDocument(connection: MessageConnection, uri: string, text: string): Promise<EditorDocument> {
  let version = 1;
  await connection.sendNotification('textDocument/didOpen', { textDocument: { uri, languageId: 'typescript', version, text } });
  return {
    uri,
    change(edited) {
      version += 1;
      return connection.sendNotification('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text: edited }] });
    },
    async diagnostics() {
      return (await connection.sendRequest<{ items: Diagnostic[] }>('textDocument/diagnostic', { textDocument: { uri } })).items;
    },
    notify: (event) => connection.sendNotification(`textDocument/${event}`, { textDocument: { uri } }),
  };
}
