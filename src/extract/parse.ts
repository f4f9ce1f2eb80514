import { ts } from './compiler.mjs';
import type { FileFacts, Language } from './file-facts.ts';

export { ts };

const scriptKinds: Readonly<Record<Language, ts.ScriptKind>> = {
  ts: ts.ScriptKind.TS,
  tsx: ts.ScriptKind.TSX,
  js: ts.ScriptKind.JS,
  jsx: ts.ScriptKind.JSX,
};

const options: ts.CreateSourceFileOptions = {
  languageVersion: ts.ScriptTarget.Latest,
  jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  // Every file is parsed as a module, even without imports, so that a top-level `await (a)` is not read as a call.
  setExternalModuleIndicator: (file) => {
    (file as { externalModuleIndicator?: true }).externalModuleIndicator = true;
  },
};

/** Files marked `@flow` are parsed as TSX, because most Flow annotations are valid TypeScript. */
const FLOW_PRAGMA = /^[^]{0,1000}?(?:\/\/|\*)\s*@flow\b/;

/** The nodes have no `parent` pointer, so visitors must pass context down. `onNode` is called for each new node, and may throw. */
export function parse(text: string, language: Language, onNode?: () => void): ts.SourceFile {
  const script = language.startsWith('j') && FLOW_PRAGMA.test(text) ? ts.ScriptKind.TSX : scriptKinds[language];
  const run = (): ts.SourceFile => ts.createSourceFile(`module.${language}`, text, options, false, script);
  return withNodeBudget(text, onNode === undefined ? run : () => withNodeObserver(onNode, run));
}

type NodeConstructor = new (kind: ts.SyntaxKind, start: number, end: number) => ts.Node;

const ALLOCATORS = ['getNodeConstructor', 'getTokenConstructor', 'getIdentifierConstructor'] as const;
const BASE_NODES = 200_000;
const NODES_PER_CHARACTER = 4;

// The allocator is not in TypeScript's public types, but it is the only hook from which a parse can be interrupted.
const { objectAllocator } = ts as unknown as { objectAllocator: Record<(typeof ALLOCATORS)[number], () => unknown> };
const { getNodeConstructor } = objectAllocator;
const OriginalNodeConstructor = getNodeConstructor() as NodeConstructor;
let nodesLeft = 0;

function CountedNode(kind: ts.SyntaxKind, start: number, end: number): ts.Node {
  if (--nodesLeft < 0) throw new RangeError('the parser backtracks too much');
  return new OriginalNodeConstructor(kind, start, end);
}

/** On some nested syntax errors the parser's backtracking is exponential. A budget proportional to the text length keeps it linear. */
function withNodeBudget(text: string, run: () => ts.SourceFile): ts.SourceFile {
  nodesLeft = BASE_NODES + NODES_PER_CHARACTER * text.length;
  objectAllocator.getNodeConstructor = () => CountedNode;
  try {
    return run();
  } catch (error) {
    // Only a finished parse clears the parser's state, which would otherwise change how the next file is read.
    nodesLeft = BASE_NODES;
    ts.createSourceFile('empty.ts', '', options);
    throw error;
  } finally {
    objectAllocator.getNodeConstructor = getNodeConstructor;
  }
}

function withNodeObserver(onNode: () => void, run: () => ts.SourceFile): ts.SourceFile {
  const before = { ...objectAllocator };
  for (const name of ALLOCATORS) {
    const Constructor = before[name]() as NodeConstructor;
    objectAllocator[name] = () =>
      function (kind: ts.SyntaxKind, start: number, end: number): ts.Node {
        onNode();
        return new Constructor(kind, start, end);
      };
  }
  try {
    return run();
  } finally {
    Object.assign(objectAllocator, before);
  }
}

export function syntaxErrorsOf(file: ts.SourceFile): FileFacts['syntaxErrors'] {
  // `parseDiagnostics` is not in the public types. The public alternative requires creating a `Program`.
  const { parseDiagnostics = [] } = file as ts.SourceFile & {
    readonly parseDiagnostics?: readonly ts.DiagnosticWithLocation[];
  };
  return parseDiagnostics.map(({ messageText, start, length }) => ({
    // Only the type checker produces message chains, so this is a string in practice.
    message: typeof messageText === 'string' ? messageText : messageText.messageText,
    span: [start, start + length],
  }));
}
