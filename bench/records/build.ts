/** One build's command line, run on one product. */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import type { Review } from '../../checklist/index.ts';

export interface Result {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export type Build = (args: readonly string[], input?: string) => Promise<Result>;

const CAP_MS = 900_000;

/** All its commands share `cache`, so only the first analyses the product. */
export function buildAt(checkout: string, root: string, cache: string): Build {
  return (args, input = '') => {
    const argv = [path.resolve(checkout, 'dist/cli.js'), ...args, '--cache-location', cache];
    const options = { cwd: root, input, encoding: 'utf8', maxBuffer: 1 << 30, timeout: CAP_MS } as const;
    const { status, stdout, stderr, error } = spawnSync(process.execPath, argv, options);
    return Promise.resolve({ code: status, stdout, stderr: error?.message ?? stderr });
  };
}

export const scopeOf = (service: string | undefined): readonly string[] => (service === undefined ? [] : [`--service=${service}`]);

/** The exit code, and the end of what the command printed. */
export function complaintOf({ code, stdout, stderr }: Result): string {
  return `exit ${code}: ${(stderr.trim() || stdout.trim()).split('\n').slice(-3).join(' ')}`;
}

/** The output of a command that has to work. */
export async function outputOf(build: Build, args: readonly string[], input?: string): Promise<string> {
  const result = await build(args, input);
  if (result.code !== 0) throw new Error(`${args.join(' ')}: ${complaintOf(result)}`);
  return result.stdout;
}

export async function reviewBy(build: Build, service?: string): Promise<Review> {
  return JSON.parse(await outputOf(build, ['review', '--format', 'json', ...scopeOf(service)])) as Review;
}
