import ts from 'typescript';
import { after, before, between, replace, type Edit, type Rewrite } from '../rewrite.ts';
import { holds } from '../shapes.ts';

const K = ts.SyntaxKind;

export const conditions: readonly Rewrite[] = [
  { id: 'boolean-call', example: 'if (c) → if (Boolean(c))', edits: (node) => wrapTest(node, 'Boolean((', '))') },
  { id: 'true-or-false', example: 'if (c) → if (c ? true : false)', edits: (node) => wrapTest(node, '(', ') ? true : false') },
  {
    id: 'equals-false',
    example: 'if (a !== b) → if ((a === b) === false)',
    edits(node) {
      if (!ts.isIfStatement(node) || !isStrictEquality(node.expression)) return undefined;
      const { expression: test } = node;
      return [before(test, '('), replace(test.operatorToken, isEquals(test) ? '!==' : '==='), after(test, ') === false')];
    },
  },
  {
    id: 'if-to-switch',
    example: 'if (a === b) A else B → switch (a) { case b: A; break; default: B }',
    edits(node) {
      if (!ts.isIfStatement(node) || !isStrictEquality(node.expression) || holds(node, ts.isBreakStatement)) return undefined;
      const { expression: test, thenStatement, elseStatement } = node;
      if (!isEquals(test) && elseStatement !== undefined) return undefined;
      return [
        between(node, node.getStart(), test.getStart(), 'switch ('),
        replace(test.operatorToken, ') { case'),
        between(node, test.end, thenStatement.getStart(), isEquals(test) ? ': ' : ': break; default: '),
        ...(elseStatement === undefined ? [] : [between(node, thenStatement.end, elseStatement.getStart(), '; break; default: ')]),
        after(node, ' }'),
      ];
    },
  },
  {
    id: 'optional-chain',
    example: 'if (!a || !a.b) → if (!a?.b); if (a && a.b), if (a.b) → if (a?.b)',
    edits: (node) => (ts.isIfStatement(node) ? optionalChains(node.expression) : undefined),
  },
];

function optionalChains(test: ts.Expression): readonly Edit[] {
  const guarded = /^(?:!(\w+) \|\| !\1|(\w+) && \2)(?:\.\w+)+$/;
  if (ts.isBinaryExpression(test)) {
    if (guarded.test(test.getText())) return [replace(test, test.right.getText().replace('.', '?.'))];
    const isAssignment = test.operatorToken.kind >= K.FirstAssignment && test.operatorToken.kind <= K.LastAssignment;
    return isAssignment ? [] : [test.left, test.right].flatMap(optionalChains);
  }
  if (ts.isPrefixUnaryExpression(test)) return test.operator === K.ExclamationToken ? optionalChains(test.operand) : [];
  if (ts.isParenthesizedExpression(test) || ts.isCallExpression(test)) return optionalChains(test.expression);
  if (!ts.isPropertyAccessExpression(test) || test.questionDotToken !== undefined) return [];
  if (!ts.isIdentifier(test.expression)) return optionalChains(test.expression);
  return [between(test, test.expression.end, test.name.getStart(), '?.')];
}

function wrapTest(node: ts.Node, opening: string, closing: string): readonly Edit[] | undefined {
  return ts.isIfStatement(node) ? [before(node.expression, opening), after(node.expression, closing)] : undefined;
}

function isStrictEquality(node: ts.Expression): node is ts.BinaryExpression {
  return ts.isBinaryExpression(node) && (isEquals(node) || node.operatorToken.kind === K.ExclamationEqualsEqualsToken);
}

function isEquals({ operatorToken }: ts.BinaryExpression): boolean {
  return operatorToken.kind === K.EqualsEqualsEqualsToken;
}
