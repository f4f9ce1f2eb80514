/** Recognises this tool's output and the input of `answer --stdin` under any name. They are no evidence, and must not invalidate the cache. */
import { closeSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { isOwnJson, OWN_HEAD_LENGTH } from '../../base/tool-files.ts';
import { isStrayFile } from '../../base/stray-files.ts';
import { decodeText, portablePath, type DirectoryEntry } from '../../discover/index.ts';
import type { Io } from '../io.ts';

const ANSWERS = /^design-review\.ya?ml(?:\.lock|\.\d+)?$/;
const REPORT_NAME = /\.(?:md|html|json)$/i;
/** An empty file of such a name or in such a folder is a broken manifest, which the analysis reports. */
const MAY_BE_MANIFEST =
  /package|lock|shrinkwrap|conf|setting|fallacies|project|deno|composer|vercel|firebase|convex|railway|fly|wrangler|serverless|cdk|sst|sam\.|cfn|cloudformation|stack|template|task-?def|jsonnet|\.tf|k8s|kube|deploy|manifests/i;
const REPORT_HEADS = [
  /^(?:# )?Design review.*\s+\d{4}-\d\d-\d\d, (?:commit [\w ]+, )?by fallacies /,
  /^(?:# )?Design review.*\s+Against the ten guidelines · (?:\d{4}-|reviewed |written\s)/,
  /^(?:# )?Design review checklist.*\s+\d{4}-\d\d-\d\d\s·[\w\s,·]*\sby\s+fallacies\s/,
  /^# Design review checklist.*\s+reviewed .*, by fallacies /,
  /^<!doctype html>[^]*"Content-Security-Policy" content="default-src 'none'; img-src data:;[^]*<title>[^<]*design review/i,
  /^# Merged design review\s+\d{4}-\d\d-\d\d, from \d+ report/,
  /^## fallacies\r?\n/,
];

/** Returns a test of whether an entry is such a file. Stray files are not opened, since the host omits them by name. */
export function ownFilesIn(root: string, { isStdout }: Io): (directory: string, entry: DirectoryEntry) => boolean {
  return (directory, entry) => {
    if (ANSWERS.test(entry.name) && directory === root) return true;
    if (!entry.isFile() || !REPORT_NAME.test(entry.name)) return false;
    const file = path.join(directory, entry.name);
    const relative = portablePath(root, file);
    // A file that the shell redirects a command's output to is empty until that command ends.
    const isPending = (descriptor: number): boolean =>
      isStdout?.(descriptor) === true || (relative.endsWith('.json') && !MAY_BE_MANIFEST.test(relative));
    return !isStrayFile(relative) && isReport(file, isPending);
  };
}

const head = Buffer.alloc(OWN_HEAD_LENGTH);

function isReport(file: string, isPending: (descriptor: number) => boolean): boolean {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    const length = readSync(descriptor, head);
    if (length === 0) return isPending(descriptor);
    const text = decodeText(head.subarray(0, length));
    return isOwnJson(text) || REPORT_HEADS.some((pattern) => pattern.test(text));
  } catch {
    // The analysis reports a file that it needs and cannot read.
    return false;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
