import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { checkNesting, checkSize, LimitError, LIMITS } from './limits.ts';

const load = createRequire(import.meta.url);

/** The documents of a file, and the node that each alias stands for. */
export interface LimitedYaml {
  readonly documents: readonly Yaml.Document.Parsed[];
  readonly targets: ReadonlyMap<Yaml.Alias, Yaml.Node | undefined>;
}

/** Parses YAML, allowing repeated keys. Throws a `LimitError` as soon as its size, tokens, nesting or aliases pass a limit. */
export function parseLimitedYaml(text: string, lineCounter?: Yaml.LineCounter): LimitedYaml {
  checkSize(text.length, LIMITS.yamlSize);
  const yaml = load('yaml') as typeof Yaml;
  const parser = new yaml.Parser(lineCounter?.addNewLine);
  lineCounter?.addNewLine(0);

  function* tokens(): Generator<Yaml.CST.Token> {
    let count = 0;
    for (const lexeme of new yaml.Lexer().lex(text)) {
      // The lexer puts a marker before each plain scalar.
      if (lexeme !== yaml.CST.SCALAR && ++count > LIMITS.yamlTokens)
        throw new LimitError(`it has more than ${LIMITS.yamlTokens} YAML tokens`);
      yield* parser.next(lexeme);
      // The stack also holds the document and the current scalar.
      checkNesting(parser.stack.length - 2);
    }
    yield* parser.end();
  }

  const documents = [...new yaml.Composer({ uniqueKeys: false, logLevel: 'error' }).compose(tokens())];
  return { documents, targets: resolveAliases(yaml, documents) };
}

/** Resolves the aliases in one pass, then walks what they expand to. An alias that contains itself nests without end. */
function resolveAliases(yaml: typeof Yaml, documents: LimitedYaml['documents']): LimitedYaml['targets'] {
  const targets = new Map<Yaml.Alias, Yaml.Node | undefined>();
  const anchors = new Map<string, Yaml.Node>();
  let aliasedNodes = 0;

  function visit(node: unknown, depth: number, aliased: boolean): void {
    if (yaml.isPair(node)) for (const part of [node.key, node.value]) visit(part, depth, aliased);
    if (!yaml.isNode(node)) return;
    if (aliased && ++aliasedNodes > LIMITS.aliasedNodes) {
      throw new LimitError(`its aliases expand to more than ${LIMITS.aliasedNodes} nodes`);
    }
    if (yaml.isAlias(node)) {
      if (!aliased) targets.set(node, anchors.get(node.source));
      if (targets.size > LIMITS.aliases) throw new LimitError(`it has more than ${LIMITS.aliases} aliases`);
      visit(targets.get(node), depth, true);
      return;
    }
    if (!aliased && node.anchor !== undefined) anchors.set(node.anchor, node);
    if (!yaml.isCollection(node)) return;
    checkNesting(depth + 1);
    for (const item of node.items) visit(item, depth + 1, aliased);
  }

  for (const { contents } of documents) {
    anchors.clear();
    visit(contents, 0, false);
  }
  return targets;
}
