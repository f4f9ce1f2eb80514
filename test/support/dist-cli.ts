import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { withoutProgress } from '../../lab/systems/progress-lines.ts';

export const cliFile = path.resolve(import.meta.dirname, '../../dist/cli.js');
export const demo = path.resolve(import.meta.dirname, '../../fixtures/order-service');

export interface ProcessResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface RunOptions {
  readonly cwd?: string;
  readonly input?: string | Buffer;
  readonly env?: NodeJS.ProcessEnv;
  /** For flags that NODE_OPTIONS does not accept. */
  readonly nodeFlags?: readonly string[];
}

/** Runs the built command line as its users do. */
export function runDist(argv: readonly string[], { cwd = demo, input = '', env = {}, nodeFlags = [] }: RunOptions = {}): ProcessResult {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...nodeFlags, cliFile, ...argv], {
    cwd,
    input,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  return { code: status, stdout, stderr: withoutProgress(stderr) };
}
