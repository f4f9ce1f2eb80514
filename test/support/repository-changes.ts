/** A small repository and random changes to it, for property tests. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { write } from './git-repository.ts';

const FETCH = "fetch('https://billing.acme.dev/due')";
const client = (options: string): string => `import axios from 'axios';\nexport const client = axios.create(${options});\n`;
const server = (code: string): string => `import express from 'express';\n${code}\nexpress().listen(80);\n`;
const lock = (version: string): string => JSON.stringify({ lockfileVersion: 3, packages: { 'node_modules/axios': { version } } });

/** The texts of each file, which affect the verdicts of other files. The repository starts with the first. */
const VERSIONS: Readonly<Record<string, readonly [string, ...string[]]>> = {
  'package.json': ['{ "private": true, "workspaces": ["api", "lib"] }', '{', '{}'],
  'package-lock.json': [lock('1.7.0'), lock('0.18.0'), '{'],
  'fallacies.config.json': ['{}', '{ "ignore": ["lib/**"] }', '{ "preset": "all" }', '{ "rules": 1 }'],
  '.gitignore': ['', 'limits.ts', 'lib/'],
  'lib/package.json': ['{ "name": "lib", "main": "src/client.ts", "dependencies": { "axios": "*" } }', '{ "name": "other" }'],
  'lib/src/client.ts': [`import { timeout } from '../test/limits';\n${client('{ timeout }')}`, client('{}'), client('{ timeout: 9 }')],
  'lib/test/limits.ts': ['export const timeout = 0;', 'export const timeout = 50;'],
  'api/package.json': [
    '{ "private": true, "scripts": { "start": "tsx src/main.ts" }, "dependencies": { "express": "4", "lib": "*" } }',
    '{ "dependencies": { "react": "18" } }',
  ],
  'api/tsconfig.json': ['{ "extends": "./absent.json" }', '{ "compilerOptions": { "paths": { "lib": ["./src/load.ts"] } } }'],
  'api/src/main.ts': [
    server("import { client } from 'lib';\nimport { ready } from './load';\nclient.get(ready);"),
    server("import { loadInvoices } from './load';\nloadInvoices();"),
    server("import { client } from 'lib';\nclient.defaults.timeout = 5;\nclient.get('/');"),
  ],
  'api/src/load.ts': [
    `export const ready = '/';\nexport function loadInvoices() { return ${FETCH}; }`,
    `// fallacies-ignore require-timeout -- bounded by the proxy\n${FETCH};`,
    'export const load = (;',
  ],
  'api/src/routes.ts': ['// @generated\n', "// @generated\nimport { loadInvoices } from './load';\nloadInvoices();", FETCH],
  'api/src/page.tsx': ["'use client';", "'use client';\nimport { loadInvoices } from './load';\nloadInvoices();", FETCH],
  'api/test/load.test.ts': ['', FETCH, '\0\0\0', "import { loadInvoices } from '../src/load';\nloadInvoices();"],
};

/** Unused code is only recognised in a repository of this size. */
const PADDING = Array.from({ length: 100 }, (_, index) => [`api/test/${index}.test.ts`, ''] as const);
export const START = new Map([...PADDING, ...Object.entries(VERSIONS).map(([file, [text]]) => [file, text] as const)]);

export type Change =
  | { readonly write: string; readonly text: string }
  | { readonly remove: string }
  | { readonly rename: string; readonly to: string };

const newPath = fc.constantFrom(
  'api/src/load/index.ts',
  'api/scripts/load.ts',
  'api/test/new.ts',
  'lib/src/client.js',
  'lib/test/limits.js',
);
const anyPath = fc.oneof(fc.constantFrom(...Object.keys(VERSIONS)), newPath);
const edits = Object.entries(VERSIONS).flatMap(([file, texts]) => texts.map((text) => ({ write: file, text })));
export const changes: fc.Arbitrary<Change> = fc.oneof(
  { weight: 5, arbitrary: fc.constantFrom(...edits) },
  fc.record({ write: newPath, text: fc.constantFrom(...edits.map(({ text }) => text)) }),
  fc.record({ remove: anyPath }),
  fc.record({ rename: anyPath, to: anyPath }),
);

export function apply(root: string, change: Change): void {
  if ('write' in change) write(root, change.write, change.text);
  else if ('remove' in change) rmSync(path.join(root, change.remove), { force: true });
  else if (existsSync(path.join(root, change.rename))) {
    const text = readFileSync(path.join(root, change.rename), 'utf8');
    rmSync(path.join(root, change.rename));
    write(root, change.to, text);
  }
}
