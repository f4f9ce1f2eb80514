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
  // Every file counts as a module, in which `await (a)` is no call, even where it imports nothing.
  setExternalModuleIndicator: (file) => {
    (file as { externalModuleIndicator?: true }).externalModuleIndicator = true;
  },
};

/** JavaScript with types: most of them are written as in TypeScript. */
const flow = /^[^]{0,1000}?(?:\/\/|\*)\s*@flow\b/;

/** The nodes have no `parent`: what a visitor needs from above is handed down. `onNode` is called for each, and may throw. */
export function parse(text: string, language: Language, onNode?: () => void): ts.SourceFile {
  const script = language.startsWith('j') && flow.test(text) ? ts.ScriptKind.TSX : scriptKinds[language];
  const run = (): ts.SourceFile => ts.createSourceFile(`module.${language}`, text, options, false, script);
  return withNodeBudget(text, onNode === undefined ? run : () => observing(onNode, run));
}

type NodeConstructor = new (kind: ts.SyntaxKind, start: number, end: number) => ts.Node;

const ALLOCATORS = ['getNodeConstructor', 'getTokenConstructor', 'getIdentifierConstructor'] as const;
const BASE_NODES = 200_000;
const NODES_PER_CHARACTER = 4;

// Not in the public types, and the only place where a parse can be interrupted.
const { objectAllocator } = ts as unknown as { objectAllocator: Record<(typeof ALLOCATORS)[number], () => unknown> };
const { getNodeConstructor } = objectAllocator;
const PlainNode = getNodeConstructor() as NodeConstructor;
let nodesLeft = 0;

function CountedNode(kind: ts.SyntaxKind, start: number, end: number): ts.Node {
  if (--nodesLeft < 0) throw new RangeError('the parser backtracks too much');
  return new PlainNode(kind, start, end);
}

/** The parser backtracks, and on some nested syntax errors its work doubles with each level. This keeps it linear. */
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

function observing(onNode: () => void, run: () => ts.SourceFile): ts.SourceFile {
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
  // The parser's own list is not in the public types; a `Program` would be the only other way to it.
  const { parseDiagnostics = [] } = file as ts.SourceFile & {
    readonly parseDiagnostics?: readonly ts.DiagnosticWithLocation[];
  };
  return parseDiagnostics.map(({ messageText, start, length }) => ({
    // Chains are the checker's.
    message: typeof messageText === 'string' ? messageText : messageText.messageText,
    span: [start, start + length],
  }));
}
