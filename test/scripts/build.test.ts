import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { digestInputs, isInput } from '../../scripts/build-inputs.mjs';
import { writeDeclarations } from '../../scripts/declarations.mjs';
import { scratch } from '../support/scratch.ts';

describe("the digest of the build's inputs", () => {
  const inputs = [
    'src/a/b.ts',
    'rules/a.ts',
    'checklist/a.ts',
    'schema/a.json',
    'scripts/a.mjs',
    'package.json',
    'node_modules/.package-lock.json',
  ];
  const checkout = (): string => scratch(Object.fromEntries(inputs.map((file) => [file, '1'])));

  it.each([...inputs, 'src/added.ts', 'tsconfig.build.json'])('changes when %s is written', (file) => {
    const root = checkout();
    const before = digestInputs(root);
    writeFileSync(path.join(root, file), '2');
    expect(digestInputs(root)).not.toBe(before);
    expect(isInput(root, path.join(root, file))).toBe(true);
  });

  it('changes when a source is renamed or removed', () => {
    const root = checkout();
    const digests = [digestInputs(root)];
    renameSync(path.join(root, 'rules/a.ts'), path.join(root, 'rules/b.ts'));
    digests.push(digestInputs(root));
    rmSync(path.join(root, 'rules/b.ts'));
    expect(new Set([...digests, digestInputs(root)]).size).toBe(3);
  });

  it('ignores other files, which the build must not bundle', () => {
    const root = checkout();
    writeFileSync(path.join(root, 'other.ts'), '2');
    expect(digestInputs(root)).toBe(digestInputs(checkout()));
    expect(isInput(root, path.join(root, 'other.ts'))).toBe(false);
  });
});

/** The lines of each declaration file that is written for `index.ts`. */
function declarationsOf(files: Readonly<Record<string, string>>): Record<string, readonly string[]> {
  const compilerOptions = {
    module: 'nodenext',
    lib: ['es5'],
    types: [],
    strict: true,
    declaration: true,
    emitDeclarationOnly: true,
    stripInternal: true,
  };
  const root = scratch({ 'tsconfig.json': JSON.stringify({ compilerOptions, files: ['index.ts'] }), ...files });
  const types = path.join(root, 'types');
  writeDeclarations(path.join(root, 'tsconfig.json'), [path.join(root, 'index.ts')], types, () => false);
  return Object.fromEntries(readdirSync(types).map((name) => [name, readFileSync(path.join(types, name), 'utf8').trim().split('\n')]));
}

it('the declarations keep the types that are inferred from imports', () => {
  const declarations = declarationsOf({
    'index.ts': `
      import first from './first.js';
      import * as second from './second.js';
      import { third as renamed } from './third.js';
      import { fourth } from './fourth.js';
      const { size } = second;
      function viaLocal() { return size; }
      export const direct = [first];
      export const indirect = viaLocal();
      export function withDefault(flag = renamed): void {}
      export function annotated(): string { return fourth; }`,
    'first.ts': "export default 'a' as string;",
    'second.ts': 'export const size: number = 1;',
    'third.ts': "import { flag } from './flag.js'; export const third = flag;",
    'flag.ts': 'export const flag: boolean | null = JSON.parse("");',
    'fourth.ts': "export const fourth = '';",
  });
  expect(Object.keys(declarations)).toEqual(['index.d.ts']);
  expect(declarations['index.d.ts']).toEqual([
    'export declare const direct: string[];',
    'export declare const indirect: number;',
    'export declare function withDefault(flag?: boolean | null): void;',
    'export declare function annotated(): string;',
    'export {};',
  ]);
});

it('the declarations take from a barrel only what a public type names', () => {
  const declarations = declarationsOf({
    'index.ts': `
      export type { Order } from './barrel.js';
      /** @internal */
      export type { Engine } from './barrel.js';`,
    'barrel.ts': "export * from './engine.js'; export * from './order.js'; export type { Key as Id, Spare } from './key.js';",
    'order.ts': `
      import type { Engine, Id } from './barrel.js';
      type Lines = Id[];
      /** What was bought. */
      export type Order = Lines;
      export type Worker = Engine;`,
    'key.ts': 'export type Key = string; export type Spare = number;',
    'engine.ts': 'export type Engine = object;',
  });
  expect(declarations).toEqual({
    'index.d.ts': ["export type { Order } from './barrel.js';", 'export {};'],
    'barrel.d.ts': ["export * from './order.js';", "export type { Key as Id } from './key.js';", 'export {};'],
    'order.d.ts': [
      "import type { Id } from './barrel.js';",
      'type Lines = Id[];',
      '/** What was bought. */',
      'export type Order = Lines;',
      'export {};',
    ],
    'key.d.ts': ['export type Key = string;', 'export {};'],
  });
});

it('the declarations may not name a package that users lack', () => {
  expect(() => declarationsOf({ 'index.ts': "export type { Rule } from 'eslint';" })).toThrow("names the types of 'eslint'");
});
