/** Changes the answers file on disk: all edits or none, and one process at a time. */
import { lstatSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { AnswersFile } from '../../../checklist/index.ts';
import {
  editInSteps,
  parseValidAnswers,
  ANSWERS_FILE,
  checkYamlLimits,
  findAnswersFile,
  readAnswersText,
  type EntryEdit,
} from '../../../checklist/answers/index.ts';
import { encoderOf, type Encoder } from '../../base/encoders.ts';
import { InputError } from '../../base/input-error.ts';
import { DISK } from '../../discover/index.ts';
import { replaceFile } from '../write-file.ts';
import { withWriteLock } from '../write-lock.ts';

const OWNER_WRITE = 0o200;

/** Edits that depend on the file are given as a function, which is called while the lock is held. */
type Edits = readonly EntryEdit[] | ((current: AnswersFile) => readonly EntryEdit[]);

interface Original {
  readonly bytes?: Buffer;
  readonly text: string;
  readonly encode: Encoder;
}

/** Applies the edits, creating the file if need be, and returns its name. Throws an `InputError` if they cannot be written. */
export async function writeAnswers(root: string, edits: Edits): Promise<string> {
  const name = findAnswersFile(root) ?? ANSWERS_FILE;
  await withWriteLock(root, name, (lockLost) => rewrite(root, name, edits, lockLost));
  return name;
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
