/** Every supported major version of ESLint. Importing this file installs the older ones. */
import { createRequire } from 'node:module';
import path from 'node:path';
import type * as Eslint from 'eslint';
import { installProgram } from '../../scripts/programs.mjs';

export const ESLINT_FOLDERS = {
  eslint8: await installProgram('eslint8'),
  eslint9: await installProgram('eslint9'),
  eslint: path.resolve(import.meta.dirname, '../../node_modules/eslint'),
};

export function requireEslint(name: keyof typeof ESLINT_FOLDERS, subpath = ''): unknown {
  return createRequire(path.join(ESLINT_FOLDERS[name], 'package.json'))(name + subpath);
}

export const loadEslint9 = () => requireEslint('eslint9') as typeof Eslint;
