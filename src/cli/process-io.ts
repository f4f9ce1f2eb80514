import { fstatSync, readFileSync } from 'node:fs';
import { keepCompiledCode, userCacheDirectory } from '../cache/index.ts';
import { InputError } from '../base/input-error.ts';
import type { Io, Output } from './io.ts';

/** The real process. A reader that goes away (`| head`) ends the writing, and is no error. */
export function processIo(): Io {
  return {
    cwd: process.cwd(),
    env: process.env,
    cacheDirectory: userCacheDirectory(),
    keepCompiledCode,
    stdout: output(process.stdout),
    stderr: output(process.stderr),
    isStdout,
    readStdin,
    terminal: () => (process.stdin.isTTY && process.stdout.isTTY ? { input: process.stdin, output: process.stdout } : undefined),
    today: () => new Date().toISOString().slice(0, 10),
  };
}

function output(stream: NodeJS.WriteStream): Output {
  let gone = false;
  // The callback of the failed write gets the same error.
  stream.on('error', () => {
    gone = true;
  });
  return {
    // A pipe has no isTTY at all, whatever its type says.
    isTerminal: (stream.isTTY as boolean | undefined) === true,
    ...(stream.isTTY && { columns: stream.columns }),
    async write(text) {
      if (gone || text === '') return;
      const error = await new Promise<NodeJS.ErrnoException | null | undefined>((resolve) => stream.write(text, resolve));
      if (error && error.code !== 'EPIPE') throw new InputError(`the output cannot be written: ${error.message}`);
    },
  };
}

function isStdout(descriptor: number): boolean {
  const [file, stdout] = [fstatSync(descriptor, { bigint: true }), fstatSync(1, { bigint: true })];
  return file.dev === stdout.dev && file.ino === stdout.ino;
}

async function readStdin(decode?: (bytes: Buffer) => string, stopAfterBytes = Infinity): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  // Bun 1.3 gives an empty stream for a redirected file, unless it is read as soon as it is opened.
  const input = 'bun' in process.versions && fstatSync(0).isFile() ? [readFileSync(0)] : (process.stdin as AsyncIterable<Buffer>);
  for await (const chunk of input) {
    chunks.push(chunk);
    size += chunk.length;
    if (size > stopAfterBytes) break;
  }
  const bytes = Buffer.concat(chunks);
  if (decode) return decode(bytes);
  const { decodeInput } = await import('./decode-input.ts');
  return decodeInput(bytes, 'standard input');
}
