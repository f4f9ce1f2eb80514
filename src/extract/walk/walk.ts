import type {
  AssertionFacts,
  CallEvent,
  ExportFacts,
  ImportFacts,
  InterfaceFacts,
  ReturnEvent,
  Span,
  Value,
  ValueId,
} from '../file-facts.ts';
import type { ts } from '../parse.ts';
import type { Scan } from '../scan/scan.ts';
import type { Binding, FunctionScope, Scope } from '../scopes.ts';
import { skipTrivia } from '../source-text.ts';
import { ThisContext, type ClassBuilder, type FunctionBuilder, type JumpTarget, type PendingFunction } from './builders.ts';
import { Environment } from './environment.ts';
import { Events } from './events.ts';
import { ChainStack } from './chain-stack.ts';

/** How the surrounding code uses an expression's value: awaited, returned, chained, kept or dropped. */
export type ValueUse = CallEvent['used'];

/** Visitor tables, indexed by syntax kind. */
export interface Visitors {
  readonly expressions: readonly (((walk: Walk, node: never, used: ValueUse) => ValueId) | undefined)[];
  readonly statements: readonly (((walk: Walk, node: never) => void) | undefined)[];
}

/** The state of the second pass, which evaluates the file's functions symbolically, one at a time. */
export class Walk {
  readonly text: string;
  readonly lineStarts: readonly number[];
  readonly scan: Scan;

  readonly values: Value[] = [];
  readonly functions: FunctionBuilder[] = [];
  readonly classes: ClassBuilder[] = [];
  readonly calls: CallEvent[] = [];
  readonly imports: ImportFacts[] = [];
  readonly exports: ExportFacts[] = [];
  /** Exported bindings. Their values are filled in once the body of the module or namespace has been walked. */
  readonly exportedBindings: { readonly at: number; readonly name: string; readonly binding: Binding }[] = [];
  readonly interfaces: InterfaceFacts[] = [];
  readonly assertions: AssertionFacts[] = [];
  readonly addressLiterals: ValueId[] = [];
  readonly globals = new Map<string, ValueId>();
  /** Parameter decorators. They are evaluated with the class declaration, not with the method's body. */
  readonly parameterDecorators = new Map<ts.Node, readonly ValueId[]>();
  readonly tasks: PendingFunction[] = [];
  readonly environment: Environment;

  /** The function being walked. */
  owner: FunctionScope;
  scope: Scope;
  self = new ThisContext(undefined, false);
  readonly events = new Events();
  /** The statement being walked. */
  statement: ts.Node;
  readonly jumps: JumpTarget[] = [];
  /** The stack for walking left-nested chains without recursion. Nested chains share it. */
  readonly links = new ChainStack();
  /** The name for an anonymous class expression, set just before that is evaluated. */
  pendingName: string | undefined = undefined;
  /** The label of the loop that is about to be walked. */
  label: string | undefined = undefined;
  /**
   * In an inlined callback whose rejection reaches a `try`, returned values count as awaited.
   * This is the number of open `try` blocks at the start of that callback, or -1 outside such a callback.
   */
  awaitedReturnTryDepth = -1;
  /** The latest `return` event added after a returned chain of steps. It is dropped if it is the function's last event. */
  impliedReturn: ReturnEvent | undefined = undefined;

  private readonly visitors: Visitors;
  private cachedStatement: ts.Node | undefined = undefined;
  private statementStart = 0;

  constructor(file: ts.SourceFile, text: string, lineStarts: readonly number[], scan: Scan, visitors: Visitors) {
    this.statement = file;
    this.text = text;
    this.lineStarts = lineStarts;
    this.scan = scan;
    this.visitors = visitors;
    this.owner = scan.owner;
    this.scope = scan.scope;
    this.environment = new Environment(this.values);
  }

  evaluate(node: ts.Node, used: ValueUse): ValueId {
    return this.evaluateAs(node.kind, node, used);
  }

  /** `evaluate` for callers that know the kind. Reading `node.kind` across all node shapes costs as much as a small visitor. */
  evaluateAs(kind: ts.SyntaxKind, node: ts.Node, used: ValueUse): ValueId {
    this.scan.onNode?.();
    const visit = this.visitors.expressions[kind] as ((walk: Walk, node: ts.Node, used: ValueUse) => ValueId) | undefined;
    return visit === undefined ? this.add({ kind: 'unknown', span: this.span(node), what: 'syntax' }) : visit(this, node, used);
  }

  perform(node: ts.Node): void {
    const visit = this.visitors.statements[node.kind] as ((walk: Walk, node: ts.Node) => void) | undefined;
    if (visit === undefined) return;
    const outer = this.statement;
    this.statement = node;
    visit(this, node);
    this.statement = outer;
  }

  takeLabel(): string | undefined {
    const { label } = this;
    this.label = undefined;
    return label;
  }

  add(value: Value): ValueId {
    return this.values.push(value) - 1;
  }

  span(node: ts.Node): Span {
    return this.range(node.pos, node.end);
  }

  /** The span from `pos` to `end` without leading trivia. A visitor of one node kind reads these fields faster than {@link span} can. */
  range(pos: number, end: number): Span {
    const start = skipTrivia(this.text, pos);
    return [start > end ? end : start, end];
  }

  /** The start of the current statement, which fixes use to insert code. */
  currentStatementStart(): number {
    if (this.cachedStatement !== this.statement) {
      this.cachedStatement = this.statement;
      this.statementStart = skipTrivia(this.text, this.statement.pos);
    }
    return this.statementStart;
  }
}

/** Like `map`, but it needs no closure and allocates an array of the exact size. */
export function visitEach<N, R>(walk: Walk, nodes: readonly N[], visit: (walk: Walk, node: N) => R): readonly R[] {
  const { length } = nodes;
  if (length === 0) return NO_RESULTS;
  const results = new Array<R>(length);
  for (let i = 0; i < length; i++) results[i] = visit(walk, nodes[i] as N);
  return results;
}

const NO_RESULTS: readonly never[] = [];
