import type { Readable, Writable } from 'node:stream';

/** What a run touches of its process. */
export interface Io {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Where results are cached unless the user names a directory. Absent: nowhere. */
  readonly cacheDirectory?: string;
  /** Lets the runtime keep its compiled code under that directory. */
  readonly keepCompiledCode?: (cacheDirectory: string) => void;
  readonly stdout: Output;
  readonly stderr: Output;
  /** Standard output for GitHub annotations, which `stdout` would escape. */
  readonly annotations?: Output;
  /** Whether standard output is redirected to this open file. */
  readonly isStdout?: (descriptor: number) => boolean;
  /** All of standard input. Without a decoder, bytes that are no valid text throw an `InputError`. */
  readonly readStdin: (decode?: (bytes: Buffer) => string, stopAfterBytes?: number) => Promise<string>;
  /** The streams for prompts, if standard input and output are both a terminal. */
  readonly terminal?: () => Terminal | undefined;
  /** Today, YYYY-MM-DD, UTC. */
  readonly today: () => string;
}

export interface Output {
  readonly isTerminal: boolean;
  /** The width of the terminal, if it is one. */
  readonly columns?: number;
  /** Resolves when the text has left the process, or nobody reads it any more. */
  readonly write: (text: string) => Promise<void>;
}

export interface Terminal {
  readonly input: Readable;
  readonly output: Writable;
}

export type ExitCode = 0 | 1 | 2;
