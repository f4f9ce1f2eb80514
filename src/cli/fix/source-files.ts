/** Reads the files that `fix` edits, and writes them back in their own encoding and mode. */
import { randomUUID } from 'node:crypto';
import { chmodSync, chownSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createFileHost, type DiskHost } from '../../discover/index.ts';
import { encoderOf, type Encoder } from '../../base/encoders.ts';
import { InputError } from '../../base/input-error.ts';

const OWNER_WRITE = 0o200;

interface Original {
  /** Absolute, with symbolic links resolved. */
  readonly location: string;
  readonly text: string;
  /** Undefined when no encoder reproduces the bytes on disk. */
  readonly encode: Encoder | undefined;
}

/** The files of a repository as they were first read. */
export class SourceFiles {
  readonly #host: DiskHost;
  readonly #originals = new Map<string, Original>();

  constructor(root: string) {
    this.#host = createFileHost(root);
  }

  text(path: string): string {
    return this.#original(path).text;
  }

  /** Why the file must not be edited, if there is a reason. */
  obstacle(path: string): string | undefined {
    const { location, encode } = this.#original(path);
    if (encode === undefined) return 'the file is not valid UTF-8 or UTF-16';
    return (statSync(location).mode & OWNER_WRITE) === 0 ? 'the file is read-only' : undefined;
  }

  /** Writes every text to a temporary file before it replaces any original, so a full disk changes nothing. */
  save(texts: ReadonlyMap<string, string>): void {
    const writes = [...texts].map(([path, text]) => {
      const original = this.#original(path);
      return { path, text, original, temporary: join(dirname(original.location), `.fallacies-${randomUUID()}.tmp`) };
    });
    const replaced: string[] = [];
    const attempt = (path: string, step: () => void): void => {
      try {
        step();
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException;
        const outcome = replaced.length === 0 ? 'No file was changed' : `Already fixed: ${replaced.join(', ')}`;
        throw new InputError(`cannot write ${path} (${code ?? message}). ${outcome}.`);
      }
    };
    try {
      for (const { path, text, original, temporary } of writes) attempt(path, () => writeCopy(original, text, temporary));
      for (const { path, original, temporary } of writes) {
        attempt(path, () => renameSync(temporary, original.location));
        replaced.push(path);
      }
    } finally {
      for (const { temporary } of writes) rmSync(temporary, { force: true });
    }
  }

  #original(path: string): Original {
    const known = this.#originals.get(path);
    if (known !== undefined) return known;
    const { text } = this.#host.readSource(path);
    if (text === undefined) throw new InputError(`${path} can no longer be read. No file was changed.`);
    const location = join(this.#host.root, this.#host.realPath(path));
    const bytes = readFileSync(location);
    const original = { location, text, encode: encoderOf(text, bytes) };
    this.#originals.set(path, original);
    return original;
  }
}

function writeCopy({ location, text: before, encode }: Original, text: string, temporary: string): void {
  if (encode?.(before).equals(readFileSync(location)) !== true) throw new Error('it changed while fix was running');
  const { mode, uid, gid } = statSync(location);
  writeFileSync(temporary, encode(text), { flag: 'wx', mode, flush: true });
  const created = statSync(temporary);
  if (created.uid !== uid || created.gid !== gid) chownSync(temporary, uid, gid);
  // The mode given at creation is reduced by the umask.
  chmodSync(temporary, mode);
}
