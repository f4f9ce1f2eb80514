/** Installs, compiles and starts a copy of an application, and returns the routes that its framework has. */
import { execFileSync, type ExecFileSyncOptions } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { folderOf, installInto } from '../harness/install.ts';
import type { Application } from './applications.ts';

const CHILD = path.join(import.meta.dirname, 'child.mjs');

export async function measureRoutes({ name, folder, type, main, dependencies }: Application): Promise<readonly string[]> {
  const installed = folderOf('routes', name);
  await installInto(installed, dependencies);
  const copy = path.join(installed, 'app');
  rmSync(copy, { recursive: true, force: true });
  cpSync(folder, copy, { recursive: true });
  const options: ExecFileSyncOptions = {
    cwd: copy,
    env: { ...process.env, PORT: '0' },
    timeout: 120_000,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  };
  execFileSync('npm', ['run', '--if-present', 'generate'], options);
  compile(copy, type);
  execFileSync(process.execPath, [CHILD, main.replace(/\.ts$/, '.js'), ...Object.keys(dependencies)], options);
  return JSON.parse(readFileSync(path.join(copy, 'routes.json'), 'utf8')) as string[];
}

/** Replaces each TypeScript file with JavaScript. Stripping types is not enough for decorators. */
function compile(folder: string, type: Application['type']): void {
  const compilerOptions: ts.CompilerOptions = {
    target: ts.ScriptTarget.ES2022,
    module: type === 'module' ? ts.ModuleKind.ES2022 : ts.ModuleKind.CommonJS,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
  };
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'))) {
    const file = path.join(folder, name);
    writeFileSync(file.replace(/\.ts$/, '.js'), ts.transpileModule(readFileSync(file, 'utf8'), { compilerOptions }).outputText);
    rmSync(file);
  }
}
