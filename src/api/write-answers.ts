/** Changes the answers file on disk: all edits or none, and one process at a time. */
import { lstatSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { AnswersFile } from '../../checklist/index.ts';
import { editInSteps, parseValidAnswers, type EntryEdit } from '../answers/index.ts';
import { encoderOf, type Encoder } from '../base/encoders.ts';
import { InputError } from '../base/input-error.ts';
import { DISK } from '../discover/index.ts';
import { ANSWERS_FILE, checkYamlLimits, findAnswersFile, readAnswersText } from './answers-file.ts';
import { replaceFile } from './write-file.ts';

/** A lock that was not renewed for this long belongs to a process that died. */
const STALE_LOCK_MS = 10_000;
const LOCK_WAIT_MS = 60_000;
const LOCK_POLL_MS = 100;
const OWNER_WRITE = 0o200;

/** Edits that depend on the file are given as a function, which is called while the lock is held. */
type Edits = readonly EntryEdit[] | ((current: AnswersFile) => readonly EntryEdit[]);

interface Original {
  readonly bytes?: Buffer;
  readonly text: string;
  readonly encode: Encoder;
}

const ignoreSignal = (): undefined => undefined;

/** Applies the edits, creating the file if need be, and returns its name. Throws an `InputError` if they cannot be written. */
export async function writeAnswers(root: string, edits: Edits): Promise<string> {
  const name = findAnswersFile(root) ?? ANSWERS_FILE;
  const lockLost = new AbortController();
  try {
    const release = await acquireLock(path.join(root, name), lockLost);
    try {
      await rewrite(root, name, edits, lockLost.signal);
    } finally {
      if (!lockLost.signal.aborted) await release();
    }
  } catch (error) {
    if (error instanceof InputError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ELOCKED' ? `another process holds ${name}.lock; delete it if none is running` : message;
    throw new InputError(`${name} cannot be written: ${reason}`, { cause: error });
  }
  return name;
}

/** The library's own retries would also wait out errors that never pass, such as a read-only directory. */
async function acquireLock(file: string, lockLost: AbortController): Promise<() => Promise<void>> {
  const { default: lockfile } = await import('proper-lockfile');
  // Node turns a limit on file size into an error, but the library's exit hook would die of the signal unless another listener has it.
  if (process.platform !== 'win32' && !process.listeners('SIGXFSZ').includes(ignoreSignal)) process.on('SIGXFSZ', ignoreSignal);
  const deadline = performance.now() + LOCK_WAIT_MS;
  for (;;) {
    try {
      return await lockfile.lock(file, {
        realpath: false,
        stale: STALE_LOCK_MS,
        update: 1000,
        onCompromised: (error) => lockLost.abort(error),
      });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ELOCKED' || performance.now() > deadline) throw error;
      await sleep(Math.random() * LOCK_POLL_MS);
    }
  }
}

async function rewrite(root: string, name: string, edits: Edits, lockLost: AbortSignal): Promise<void> {
  const original = readOriginal(root, name);
  const planned = typeof edits === 'function' ? edits(parseValidAnswers(name, original.text)) : edits;
  let { text } = original;
  for (text of editInSteps(name, original.text, planned)) {
    // Lets the lock's timer renew it during a long batch.
    await sleep(0);
  }
  if (text === original.text) return;
  // Throws if the file has outgrown what a review reads.
  checkYamlLimits(text);
  lockLost.throwIfAborted();
  // An editor takes no lock.
  if (!isDeepStrictEqual(readOriginal(root, name).bytes, original.bytes)) {
    throw new InputError(`${name} was changed by another program, so nothing was recorded; try again`);
  }
  replaceFile(path.join(root, name), original.encode(text));
}

function readOriginal(root: string, name: string): Original {
  const file = path.join(root, name);
  const stats = lstatSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return { text: '', encode: (text) => Buffer.from(text) };
  const text = readAnswersText(root, name, DISK);
  if ((stats.mode & OWNER_WRITE) === 0) throw new InputError(`${name} is read-only`);
  const bytes = readFileSync(file);
  const encode = encoderOf(text, bytes);
  if (encode === undefined) throw new InputError(`${name} changed while it was read, so nothing was recorded; try again`);
  return { bytes, text, encode };
}
