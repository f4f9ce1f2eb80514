/** Reads the list of changes, and the labels of the findings that they made new. */
import { readFileSync } from 'node:fs';

export interface Change {
  readonly commit: string;
  readonly parent: string;
}

export interface Product {
  /** `OWNER/NAME` */
  readonly repo: string;
  /** Oldest first. */
  readonly changes: readonly Change[];
}

export interface Label {
  readonly repo: string;
  readonly commit: string;
  readonly path: string;
  readonly line: number;
  readonly rule: string;
  readonly kind: 'blocking' | 'low' | 'hotspot';
  readonly label: string;
  /** The hazard was there before the change. */
  readonly notNew: boolean;
}

export function readHistory(file: string): readonly Product[] {
  const list = parsed(readFileSync(file, 'utf8'), file);
  if (!Array.isArray(list)) throw new Error(`${file}: expected a list of products`);
  const wrong = list.findIndex((product) => !isProduct(product));
  if (wrong !== -1)
    throw new Error(`${file}: product ${wrong + 1} needs "repo" as OWNER/NAME, and "changes" with the hashes "commit" and "parent"`);
  return list as readonly Product[];
}

export function readLabels(file: string): readonly Label[] {
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line, index) => (line.trim() === '' ? [] : (parsed(line, `${file}:${index + 1}`) as Label)));
}

function parsed(text: string, place: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new Error(`${place}: ${String(error)}`, { cause: error });
  }
}

function isProduct(value: unknown): boolean {
  const isHash = (text: unknown): boolean => typeof text === 'string' && /^[\da-f]{7,64}$/.test(text);
  const isChange = (change: unknown): boolean => isRecord(change) && isHash(change.commit) && isHash(change.parent);
  const isNamed = isRecord(value) && typeof value.repo === 'string' && /^[\w.-]+\/[\w.-]+$/.test(value.repo);
  return isNamed && Array.isArray(value.changes) && value.changes.every(isChange);
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
