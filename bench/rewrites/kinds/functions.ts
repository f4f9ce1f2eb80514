import ts from 'typescript';
import { after, atEnd, atStart, before, between, exchange, replace, type Rewrite } from '../rewrite.ts';
import { awaitedCall, functionAround, holds, isAsync, isAsyncBody, isJump, isNamed, mentions } from '../shapes.ts';

const K = ts.SyntaxKind;

export const functions: readonly Rewrite[] = [
  {
    id: 'block-body',
    example: '() => a → () => { return a; }',
    edits: (node) =>
      ts.isArrowFunction(node) && !ts.isBlock(node.body) ? [before(node.body, '{ return '), after(node.body, '; }')] : undefined,
  },
  {
    id: 'arrow-constant',
    example: 'function f() {} → const f = () => {};',
    edits(node) {
      if (
        !ts.isFunctionDeclaration(node) ||
        node.name === undefined ||
        node.body === undefined ||
        !isLikeArrow(node) ||
        /^export\s+default/.test(node.getText())
      )
        return undefined;
      const name = node.name.text;
      const isUsedBefore = node.parent.forEachChild(
        (one) => one.pos < node.pos && (holds(one, isNamed(name)) || (ts.isFunctionDeclaration(one) && one.name?.text === name)),
      );
      const head = `${node.getText().startsWith('export') ? 'export ' : ''}const ${name} = ${isAsync(node) ? 'async ' : ''}`;
      return isUsedBefore === true
        ? undefined
        : [
            between(node, node.getStart(), node.name.end, head),
            between(node, node.body.pos, node.body.getStart(), ' => '),
            after(node, ';'),
          ];
    },
  },
  {
    id: 'arrow-field',
    example: 'class A { f() {} } → class A { f = () => {}; }',
    edits(node) {
      if (
        !ts.isMethodDeclaration(node) ||
        !ts.isClassDeclaration(node.parent) ||
        node.body === undefined ||
        !isPlainMethod(node, node.parent)
      )
        return undefined;
      const modifiers = (node.modifiers ?? [])
        .filter(({ kind }) => kind !== K.AsyncKeyword)
        .map((one) => `${one.getText()} `)
        .join('');
      const head = `${modifiers}${node.name.getText()} = ${isAsync(node) ? 'async ' : ''}`;
      return [
        between(node, node.getStart(), node.name.end, head),
        between(node, node.body.pos, node.body.getStart(), ' => '),
        after(node, ';'),
      ];
    },
  },
  {
    id: 'return-await',
    example: 'return f(); → return await f(); and back, outside try',
    edits(node) {
      if (!ts.isReturnStatement(node) || node.expression === undefined || !isAsync(functionAround(node))) return undefined;
      if (
        !ts.isFunctionLike(ts.findAncestor(node, (one) => ts.isTryStatement(one) || ts.isFunctionLike(one))) ||
        /\busing\s/.test(functionAround(node)?.getText() ?? '')
      )
        return undefined;
      if (ts.isAwaitExpression(node.expression)) return [replace(node.expression, node.expression.expression.getText())];
      return ts.isCallExpression(node.expression) ? [before(node.expression, 'await ')] : undefined;
    },
  },
  {
    id: 'rethrown',
    example: 'async f() { A } → async f() { try { A } catch (error) { throw error; } }',
    edits: (node, fresh) =>
      isAsyncBody(node) && !hasDirective(node)
        ? [atStart(node, ' try {'), atEnd(node, ((name) => `} catch (${name}) { throw ${name}; } `)(fresh()))]
        : undefined,
  },
  {
    id: 'logged',
    example: 'try { A } → try { console.debug("…"); A }, in loops and async functions too',
    edits(node) {
      if (!ts.isBlock(node) || node.statements.length === 0 || hasDirective(node) || ts.findAncestor(node, isHandler) !== undefined)
        return undefined;
      const isMeant =
        isAsyncBody(node) ||
        ts.isIterationStatement(node.parent, false) ||
        (ts.isTryStatement(node.parent) && node.parent.tryBlock === node);
      return isMeant ? [atStart(node, " console.debug('here');")] : undefined;
    },
  },
  {
    id: 'traced',
    example: 'async f() { A } → async f() { return tracer.startActiveSpan("f", async () => { A }); }',
    edits(node) {
      if (ts.isSourceFile(node) && ts.isExternalModule(node) && !/^\s*(?:#!|['"]use )/m.test(node.text))
        return [before(node, "import { trace as otel } from '@opentelemetry/api'; ")];
      const isMeant =
        isAsyncBody(node) &&
        ts.isExternalModule(node.getSourceFile()) &&
        !/^\s*(?:#!|['"]use )/m.test(node.getSourceFile().text) &&
        functionAround(node.parent) === undefined;
      return isMeant
        ? [atStart(node, " return otel.getTracer('app').startActiveSpan('work', async () => {"), atEnd(node, '}); ')]
        : undefined;
    },
  },
  {
    id: 'extracted-try',
    example: 'try { A } → try { const f = async () => { A }; await f(); }',
    edits(node, fresh) {
      if (
        !ts.isTryStatement(node) ||
        !holds(node.tryBlock, ts.isAwaitExpression) ||
        holds(node.tryBlock, isJump) ||
        writesName(node.tryBlock)
      )
        return undefined;
      const name = fresh();
      return [atStart(node.tryBlock, ` const ${name} = async () => {`), atEnd(node.tryBlock, `}; await ${name}(); `)];
    },
  },
  {
    id: 'local-function',
    example: '{ A; await b(); } → { const f = async () => { await b(); }; A; await f(); }',
    edits(node, fresh) {
      if (!ts.isBlock(node) || hasDirective(node)) return undefined;
      const moved = node.statements.findLast((one) => ts.isExpressionStatement(one) && awaitedCall(one.expression) !== undefined);
      if (moved === undefined || holds(moved, isJump) || writesName(moved)) return undefined;
      const name = fresh();
      return [atStart(node, ` const ${name} = async () => { ${moved.getText()} };`), exchange(moved, `await ${name}();`)];
    },
  },
];

function isLikeArrow(node: ts.FunctionDeclaration): boolean {
  return (
    node.asteriskToken === undefined &&
    node.typeParameters === undefined &&
    !mentions(node, (one) => one.kind === K.ThisKeyword || isNamed('arguments')(one) || isNamed('this')(one))
  );
}

/** Nobody overrides, overloads or decorates it. */
function isPlainMethod(node: ts.MethodDeclaration, owner: ts.ClassDeclaration): boolean {
  const isAlone = owner.members.every((one) => one === node || one.name?.getText() !== node.name.getText());
  const isPlain =
    (node.asteriskToken ?? node.typeParameters ?? node.questionToken) === undefined &&
    !mentions(node, (one) => ts.isDecorator(one) || isNamed('arguments')(one));
  return isAlone && isPlain && !/\b(?:abstract|extends)\b/.test(owner.getSourceFile().text.slice(owner.getStart(), owner.members.pos));
}

function hasDirective({ statements: [first] }: ts.Block): boolean {
  return first !== undefined && ts.isExpressionStatement(first) && ts.isStringLiteral(first.expression);
}

/** A line of the log there tells of the failure. */
function isHandler(node: ts.Node): boolean {
  return ts.isCatchClause(node) || (ts.isCallExpression(node) && /\.(?:catch|then)$/.test(node.expression.getText()));
}

/** Nobody moves into a function of its own what sets the variables around it. */
function writesName(statement: ts.Statement): boolean {
  return holds(
    statement,
    (one) =>
      (ts.isBinaryExpression(one) && one.operatorToken.kind >= K.FirstAssignment && one.operatorToken.kind <= K.LastAssignment) ||
      ts.isPostfixUnaryExpression(one),
  );
}
