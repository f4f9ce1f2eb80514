/** Hides the answers file and this tool's reports from a review's analysis. They are no evidence, and must not invalidate its cache. */
import { closeSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { decodeText, DISK, type DirectoryEntry } from '../../discover/index.ts';
import type { Io } from '../io.ts';

/** With the lock and the temporary file of `answer`. */
const ANSWERS = /^design-review\.ya?ml(?:\.lock|\.\d+)?$/;
const REPORT_NAME = /\.(?:md|markdown|html?|json|sarif|txt)$/i;
const HEAD_BYTES = 2048;
const REPORT_HEADS = [
  /^\{[^]{0,400}"(?:tool|driver)":\s*\{\s*"name":\s*"fallacies"/,
  /^\[\s*\{\s*"check_name":\s*"fallacies\//,
  /^(?:# )?Design review.*\s+\d{4}-\d\d-\d\d, by fallacies /,
  /^<!doctype html>[^]*"Content-Security-Policy" content="default-src 'none'; img-src data:;[^]*<title>[^<]*design review/i,
  /^# Merged design review\s+\d{4}-\d\d-\d\d, from \d+ report/,
  /^## fallacies\r?\n/,
];

/** Returns a test of whether an entry is such a file, or a directory that holds nothing else. */
export function ownFilesIn(root: string, { isStdout }: Io): (directory: string, entry: DirectoryEntry) => boolean {
  const directories = new Map<string, boolean>();

  function isOwn(directory: string, entry: DirectoryEntry): boolean {
    if (ANSWERS.test(entry.name) && directory === root) return true;
    if (entry.isDirectory()) return holdsOnlyOwn(path.join(directory, entry.name));
    return entry.isFile() && REPORT_NAME.test(entry.name) && isReport(path.join(directory, entry.name), isStdout);
  }

  function holdsOnlyOwn(directory: string): boolean {
    let known = directories.get(directory);
    if (known === undefined) {
      const entries = attempt(() => DISK.list(directory)) ?? [];
      // Files first: one of them usually settles it.
      known =
        entries.length > 0 && entries.toSorted((a, b) => Number(b.isFile()) - Number(a.isFile())).every((one) => isOwn(directory, one));
      directories.set(directory, known);
    }
    return known;
  }

  return isOwn;
}

const head = Buffer.alloc(HEAD_BYTES);

/** The file that the shell redirects this run's output to is still empty. */
function isReport(file: string, isStdout: Io['isStdout']): boolean {
  const descriptor = attempt(() => openSync(file, 'r'));
  if (descriptor === undefined) return false;
  try {
    const length = readSync(descriptor, head);
    if (length === 0) return isStdout?.(descriptor) === true;
    const text = decodeText(head.subarray(0, length));
    return REPORT_HEADS.some((pattern) => pattern.test(text));
  } catch {
    return false;
  } finally {
    closeSync(descriptor);
  }
}

/** Discovery reports what cannot be read. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
