import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, realpathSync, type Stats } from 'node:fs';
import path from 'node:path';
import { InputError } from '../../base/input-error.ts';
import type { Io } from '../io.ts';

/**
 * These read references, objects and attributes only. `diff` and `status` also read the work tree, and for that they run the filters,
 * textconv and diff programs that a repository configures. `diff-index` needs `--cached` for the same reason.
 * `config` needs `--get`.
 */
type ReadOnlyCommand = 'rev-parse' | 'merge-base' | 'ls-tree' | 'cat-file' | 'diff-index' | 'config' | 'check-attr';

export interface GitResult<Output = string> {
  readonly ok: boolean;
  readonly stdout: Output;
  readonly stderr: string;
}

const NO_PROGRAMS = ['--no-pager', '-c', 'core.hooksPath=/dev/null', '-c', 'core.fsmonitor='];

const ENVIRONMENT = {
  // A partial clone would fetch missing objects, through a transport command of the repository's choice.
  GIT_NO_LAZY_FETCH: '1',
  GIT_ALLOW_PROTOCOL: '',
  // Git sets these for hooks, where they would override the directory that is asked about.
  GIT_DIR: undefined,
  GIT_WORK_TREE: undefined,
};

/** Runs git in a directory so that it starts no other program and makes no network call. */
export function git(directory: string, args: readonly [ReadOnlyCommand, ...string[]], env: Io['env']): GitResult {
  const result = gitBytes(directory, args, env);
  return { ...result, stdout: result.stdout.toString() };
}

/** The same with standard input, for output that need not be text. Git is stopped once it has written more than `maxBuffer` bytes. */
export function gitBytes(
  directory: string,
  args: readonly [ReadOnlyCommand, ...string[]],
  env: Io['env'],
  input = '',
  maxBuffer = Infinity,
): GitResult<Buffer> {
  const { error, status, stdout, stderr } = spawnSync('git', ['-C', directory, ...NO_PROGRAMS, ...args], {
    // Windows looks for the program in the working directory first, so that must not be the repository.
    cwd: path.dirname(process.execPath),
    env: { ...env, ...ENVIRONMENT },
    input,
    maxBuffer,
  });
  // With a status, the error is only that git exited before it had read its input.
  if (error !== undefined && status === null && (error as NodeJS.ErrnoException).code !== 'ENOBUFS') {
    throw new InputError(`--staged, --new-since or --changed needs git, which could not be started: ${error.message}`);
  }
  return { ok: status === 0, stdout, stderr: stderr.toString().trim() };
}

/** The path from the top of the git work tree to a directory, such as `services/api/`; empty at the top and outside git. */
export function gitPrefix(directory: string): string {
  let prefix = '';
  for (let current = realpathSync(directory); !existsSync(path.join(current, '.git')); current = path.dirname(current)) {
    if (path.dirname(current) === current) return '';
    prefix = `${path.basename(current)}/${prefix}`;
  }
  return prefix;
}

/** False only if git would find none. It looks upwards for a `.git` that points elsewhere, or for a git directory, which has a `HEAD`. */
function mayBeInRepository(directory: string): boolean {
  const entryAt = (...parts: string[]): Stats | undefined => lstatSync(path.join(...parts), { throwIfNoEntry: false });
  try {
    for (let current = realpathSync.native(directory); ; current = path.dirname(current)) {
      if (entryAt(current, '.git')?.isDirectory() === false || entryAt(current, '.git', 'HEAD') || entryAt(current, 'HEAD')) return true;
      if (path.dirname(current) === current) return false;
    }
  } catch {
    return true;
  }
}

/** The trimmed output. Undefined if it is empty, or git cannot be run. */
export function gitValue(root: string, args: Parameters<typeof git>[1], { env }: Io): string | undefined {
  // Only `config` has an answer outside a repository.
  if (args[0] !== 'config' && !mayBeInRepository(root)) return undefined;
  try {
    return git(root, args, env).stdout.trim() || undefined;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
