/** A test that leads out has one shape in the facts, wherever it is written: as a guard before the work, or as the test of its loop. */
import type { ValueId } from '../file-facts.ts';
import { ts } from '../parse.ts';
import { unwrap } from '../syntax.ts';
import { evaluateTest, negate, withoutConversion } from './booleans.ts';
import { compareAs } from './operators.ts';
import type { Walk } from './walk.ts';

const K = ts.SyntaxKind;

const opposites: ReadonlyMap<ts.SyntaxKind, string> = new Map([
  [K.EqualsEqualsEqualsToken, '!=='],
  [K.ExclamationEqualsEqualsToken, '==='],
  [K.EqualsEqualsToken, '!='],
  [K.ExclamationEqualsToken, '=='],
  [K.LessThanToken, '>='],
  [K.GreaterThanEqualsToken, '<'],
  [K.GreaterThanToken, '<='],
  [K.LessThanEqualsToken, '>'],
]);

/** The contrary of a test, as somebody would write it: `done` of `!done`, `left > 0` of `left <= 0`. */
export function evaluateContrary(walk: Walk, test: ts.Expression): ValueId {
  const node = unwrap(withoutConversion(walk, test));
  if (ts.isPrefixUnaryExpression(node) && node.operator === K.ExclamationToken) return evaluateTest(walk, node.operand);
  if (ts.isBinaryExpression(node)) {
    const opposite = opposites.get(node.operatorToken.kind);
    if (opposite !== undefined)
      return compareAs(walk, walk.span(node), opposite, walk.evaluate(node.left, 'kept'), walk.evaluate(node.right, 'kept'));
  }
  return negate(walk, walk.span(node), walk.evaluate(node, 'kept'));
}

/** `if (ok) { … } else throw error;` is `if (!ok) throw error; …`. Where both ways leave, the guard is the one that throws. */
export function guardsInElse({ thenStatement, elseStatement }: ts.IfStatement): boolean {
  const other = elseStatement && exitOf(elseStatement);
  if (other === undefined) return false;
  const own = exitOf(thenStatement);
  return own === undefined || (other === K.ThrowStatement && own !== K.ThrowStatement);
}

function exitOf(statement: ts.Statement): ts.SyntaxKind | undefined {
  const kind = (ts.isBlock(statement) ? statement.statements.at(-1) : statement)?.kind;
  return kind === K.ReturnStatement || kind === K.ThrowStatement || kind === K.BreakStatement || kind === K.ContinueStatement
    ? kind
    : undefined;
}

/** Of an endless loop: `done` of `{ if (done) break; … }`, and the statements after it. */
export function testInBody(
  walk: Walk,
  statement: ts.Statement,
): { readonly ends: ts.Expression; readonly rest: readonly ts.Statement[] } | undefined {
  if (!ts.isBlock(statement) || walk.scan.scopes.get(statement)?.hoists === true) return undefined;
  const [first] = statement.statements;
  return first !== undefined && ts.isIfStatement(first) && first.elseStatement === undefined && isBreak(first.thenStatement)
    ? { ends: first.expression, rest: statement.statements.slice(1) }
    : undefined;
}

function isBreak(node: ts.Statement): boolean {
  const only = ts.isBlock(node) && node.statements.length === 1 ? node.statements[0] : node;
  return only !== undefined && ts.isBreakStatement(only) && only.label === undefined;
}
