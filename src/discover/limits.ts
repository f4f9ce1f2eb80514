/** The limits past which a file is refused. docs/reference/sources.md states them. */
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { SETTINGS_SIZE } from '../base/settings-size.ts';

const MIB = 2 ** 20;
const SETTINGS = /(?:^|[\\/])fallacies\.config\.(?:jsonc?|ya?ml)$/;
const BASELINE = /(?:^|[\\/])fallacies-baseline\.json$/;
const LOCK_OR_JSON = /(?:\.json|\.lock|pnpm-lock\.yaml)$/;
/** The TOML parser needs several hundred times the size of its input in memory. */
const TOML = /\.toml(?:\.(?:example|sample|template))?$/;

/** Sizes are in bytes. Nesting is that of JSON and YAML; extract limits that of code. */
export const LIMITS = {
  fileSize: 10 * MIB,
  lockOrJsonSize: 256 * MIB,
  yamlSize: 5 * MIB,
  tomlSize: MIB,
  settingsSize: SETTINGS_SIZE,
  baselineSize: 32 * MIB,
  /** Of a file that is too large, this much is read to tell what kind of file it is. */
  startSize: 8 * 1024,
  gitIndexSize: 256 * MIB,
  yamlTokens: 500_000,
  nesting: 200,
  aliases: 5000,
  aliasedNodes: 500_000,
} as const;

/** A file is past a limit. The message is a clause about it that quotes none of its content. */
export class LimitError extends RangeError {
  /** Reads at least the first `LIMITS.startSize` bytes of a file that is too large. */
  readStart: (() => Buffer) | undefined;
}

/** Throws if a size is past its limit. */
export function checkSize(size: number, limit: number, readStart?: () => Buffer): void {
  if (size <= limit) return;
  throw Object.assign(new LimitError(`it is larger than ${limit < MIB ? `${limit / 1024} KiB` : `${limit / MIB} MiB`}`), { readStart });
}

/** The bytes of a text that stands for a file, unless it is too large for its kind. */
export function limitedBytes(file: string, text: string): Buffer {
  checkSize(Buffer.byteLength(text), sizeLimit(file), () => Buffer.from(text.slice(0, LIMITS.startSize)));
  return Buffer.from(text);
}

/** Throws if a depth is past the limit. */
export function checkNesting(depth: number): void {
  if (depth > LIMITS.nesting) throw new LimitError(`it is nested more than ${LIMITS.nesting} levels deep`);
}

/** The largest size at which a file of this kind is read. */
export function sizeLimit(file: string): number {
  if (SETTINGS.test(file)) return LIMITS.settingsSize;
  if (BASELINE.test(file)) return LIMITS.baselineSize;
  if (TOML.test(file)) return LIMITS.tomlSize;
  return LOCK_OR_JSON.test(file) ? LIMITS.lockOrJsonSize : LIMITS.fileSize;
}

/** Reads a file, unless it is too large for its kind. */
export function readLimited(file: string, limit = sizeLimit(file)): Buffer {
  checkSize(statSync(file).size, limit, () => startOf(file));
  return readFileSync(file);
}

function startOf(file: string): Buffer {
  const bytes = Buffer.alloc(LIMITS.startSize);
  const descriptor = openSync(file, 'r');
  try {
    return bytes.subarray(0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}

/** Why `readLimited` threw, as a clause. */
export function whyUnread(error: unknown): string {
  if (error instanceof LimitError) return error.message;
  return `it cannot be read (${(error as NodeJS.ErrnoException).code ?? String(error)})`;
}
