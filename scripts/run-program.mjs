// Runs the first command of a package in scripts/programs: node scripts/run-program.mjs PACKAGE [ARGUMENTS]
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { installProgram } from './programs.mjs';
import { V8_FLAGS } from './v8-flags.mjs';

const [name = '', ...args] = process.argv.slice(2);
try {
  const folder = await installProgram(name);
  const { bin = {} } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
  const [script] = typeof bin === 'string' ? [bin] : Object.values(bin);
  if (script === undefined) throw new Error(`${name} has no command.`);
  const { status, signal, error } = spawnSync(process.execPath, [...V8_FLAGS, path.join(folder, script), ...args], { stdio: 'inherit' });
  if (status === null) throw error ?? new Error(`${name} was ended by ${signal}.`);
  process.exitCode = status;
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
