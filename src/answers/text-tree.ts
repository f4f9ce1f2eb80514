/** Reads YAML with every scalar as typed, so that `3.10` is not the number 3.1 and `on` and `no` are not booleans. */
import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';

/** A value with the keys and list indexes that lead to it. Blank values are ''. */
export interface Field {
  readonly keys: readonly (string | number)[];
  readonly value: unknown;
}

/** An error at a 1-based line. */
export interface Problem {
  readonly line: number;
  readonly message: string;
}

/** A parsed document, whose mappings are `Map`s. */
export interface TextTree {
  readonly root: Field;
  readonly lineOf: (field: Field) => number;
}

const load = createRequire(import.meta.url);

const QUOTE_HINT = 'check the indentation, and put quotes around text that contains ": " or starts with a symbol';
const EXPLANATIONS: Partial<Record<Yaml.ErrorCode, string>> = {
  DUPLICATE_KEY: 'this key appears twice; keep one',
  MULTIPLE_DOCS: 'a second YAML document starts here; remove the `---`',
  TAB_AS_INDENT: 'indent with spaces, not tabs',
};

let library: typeof Yaml | undefined;

export function loadYaml(): typeof Yaml {
  return (library ??= load('yaml') as typeof Yaml);
}

/** The text with LF line endings, and with spaces for the no-break spaces that pasted text brings. */
export function normalise(text: string): string {
  return text.replace(/\r\n?/g, '\n').replaceAll('\u00A0', ' ');
}

export function parseDocument(normalised: string, lineCounter?: Yaml.LineCounter): Yaml.Document.Parsed {
  return loadYaml().parseDocument(normalised, {
    schema: 'failsafe',
    customTags: ['null'],
    merge: true,
    prettyErrors: false,
    keepSourceTokens: true,
    ...(lineCounter && { lineCounter }),
  });
}

/** Parses a document, or returns its first syntax error. */
export function parseTextTree(text: string): TextTree | Problem {
  const yaml = loadYaml();
  const lineCounter = new yaml.LineCounter();
  const document = parseDocument(normalise(text), lineCounter);
  const lineAt = (offset = 0): number => lineCounter.linePos(offset).line;
  const [error] = document.errors;
  if (error) return { line: lineAt(error.pos[0]), message: EXPLANATIONS[error.code] ?? `${error.message}; ${QUOTE_HINT}` };

  let unresolvedAlias: number | undefined;
  yaml.visit(document, {
    Alias(_, node) {
      if (node.resolve(document) === undefined) unresolvedAlias ??= node.range?.[0];
    },
    Scalar(_, node) {
      // In `why: see #412`, YAML takes the ticket number for a comment.
      if (node.type !== 'PLAIN' || !/^\d/.test(node.comment ?? '')) return;
      node.value = `${node.source ?? ''} #${node.comment?.split('\n')[0] ?? ''}`;
    },
  });

  function lineOf({ keys }: Field): number {
    let node: unknown = document.contents;
    let offset = 0;
    for (const name of keys) {
      if (typeof name === 'number') {
        node = yaml.isSeq(node) ? node.items[name] : undefined;
        if (yaml.isNode(node)) offset = node.range?.[0] ?? offset;
        continue;
      }
      const pair = yaml.isMap(node) ? node.items.find(({ key }) => String(key) === name) : undefined;
      if (!yaml.isScalar(pair?.key)) break;
      offset = pair.key.range?.[0] ?? offset;
      node = pair.value;
    }
    return lineAt(offset);
  }

  try {
    return { root: { keys: [], value: (document.toJS({ mapAsMap: true }) as unknown) ?? '' }, lineOf };
  } catch (failure) {
    return { line: lineAt(unresolvedAlias), message: `${(failure as Error).message}; ${QUOTE_HINT}` };
  }
}
