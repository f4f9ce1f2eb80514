import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { lineInJsonc } from './jsonc.ts';
import { parseLimitedYaml } from './limited-yaml.ts';
import { lineAt } from './line-at.ts';

/** Names and indexes that lead to a value. */
export type KeyPath = readonly (string | number)[];

const load = createRequire(import.meta.url);

/** Line of a key (or list item) in a data file that could be parsed; that of its nearest parent where it is not found. 1-based. */
export function lineOfKey(name: string, text: string, keys: KeyPath): number {
  try {
    return /\.ya?ml$/.test(name) ? lineAt(text, offsetInYaml(text, keys)) : lineInJsonc(text, keys);
  } catch {
    return 1;
  }
}

function offsetInYaml(text: string, keys: KeyPath): number {
  const { isMap, isNode, isPair, isScalar, isSeq } = load('yaml') as typeof Yaml;
  let node: unknown = parseLimitedYaml(text).documents[0]?.contents;
  let offset = 0;
  for (const key of keys) {
    const child: unknown = isMap(node)
      ? node.items.find((pair) => isScalar(pair.key) && String(pair.key.value) === String(key))
      : isSeq(node) && typeof key === 'number'
        ? node.items[key]
        : undefined;
    const at: unknown = isPair(child) ? child.key : child;
    if (!isNode(at)) break;
    offset = at.range?.[0] ?? offset;
    node = isPair(child) ? child.value : child;
  }
  return offset;
}
