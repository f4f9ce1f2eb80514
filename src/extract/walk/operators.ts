import type { Span, ValueId } from '../file-facts.ts';
import { ts } from '../parse.ts';
import { isAssignmentOperator } from '../syntax.ts';
import { visitAssignment, visitIncrement } from './assignments.ts';
import { booleanComparison, evaluateTest, negate } from './booleans.ts';
import { evaluateRightOperand } from './branches.ts';
import { awaitValue } from './calls.ts';
import { negativeNumber } from './literals.ts';
import { isReversed } from './operand-order.ts';
import { operatorText } from './operator-text.ts';
import { inlineSteps } from './steps.ts';
import type { ValueUse, Walk } from './walk.ts';

const {
  BinaryExpression,
  AmpersandAmpersandToken,
  BarBarToken,
  QuestionQuestionToken,
  CommaToken,
  PlusPlusToken,
  MinusMinusToken,
  LessThanToken,
  LessThanEqualsToken,
  GreaterThanToken,
  GreaterThanEqualsToken,
  EqualsEqualsToken,
  EqualsEqualsEqualsToken,
  ExclamationEqualsToken,
  ExclamationEqualsEqualsToken,
  InstanceOfKeyword,
  InKeyword,
} = ts.SyntaxKind;

const comparisons: readonly ts.SyntaxKind[] = [
  LessThanToken,
  LessThanEqualsToken,
  GreaterThanToken,
  GreaterThanEqualsToken,
  EqualsEqualsToken,
  EqualsEqualsEqualsToken,
  ExclamationEqualsToken,
  ExclamationEqualsEqualsToken,
  InstanceOfKeyword,
  InKeyword,
];

/** `a + b + c + …` nests to the left once per operand, so it is walked with an explicit stack: recursion could overflow. */
export function visitBinary(walk: Walk, node: ts.BinaryExpression, used: ValueUse): ValueId {
  if (isAssignmentOperator(node.operatorToken.kind)) return visitAssignment(walk, node);
  const { links } = walk;
  const bottom = links.length;
  links.push(BinaryExpression, node);
  let { left } = node;
  let { kind } = left;
  while (kind === BinaryExpression && !isAssignmentOperator((left as ts.BinaryExpression).operatorToken.kind)) {
    links.push(kind, left);
    left = (left as ts.BinaryExpression).left;
    kind = left.kind;
  }
  let value = walk.evaluateAs(kind, left, useOfLeftOperand(links.top() as ts.BinaryExpression, used));
  while (links.length > bottom) {
    const outer = links.pop() as ts.BinaryExpression;
    value = applyOperator(walk, outer, value, links.length === bottom ? used : useOfLeftOperand(links.top() as ts.BinaryExpression, used));
  }
  return value;
}

/** How the left operand's value is used. In `return a() || b()`, both calls count as returned. */
function useOfLeftOperand(node: ts.BinaryExpression, used: ValueUse): ValueUse {
  const { kind } = node.operatorToken;
  if (kind === CommaToken) return 'dropped';
  return used !== 'dropped' && (kind === BarBarToken || kind === QuestionQuestionToken) ? used : 'kept';
}

function applyOperator(walk: Walk, node: ts.BinaryExpression, left: ValueId, used: ValueUse): ValueId {
  const { kind } = node.operatorToken;
  switch (kind) {
    case AmpersandAmpersandToken:
      return evaluateShortCircuit(walk, node, '&&', left, used);
    case BarBarToken:
      return evaluateShortCircuit(walk, node, '||', left, used);
    case QuestionQuestionToken:
      return evaluateShortCircuit(walk, node, '??', left, used);
    case CommaToken:
      return walk.evaluate(node.right, used);
    default:
      return evaluateEagerOperator(walk, node, left);
  }
}

function evaluateShortCircuit(walk: Walk, node: ts.BinaryExpression, operator: '&&' | '||' | '??', left: ValueId, used: ValueUse): ValueId {
  const right = evaluateRightOperand(walk, operator, left, node, used);
  return walk.add({ kind: 'choice', span: walk.range(node.pos, node.end), operator, options: [left, right] });
}

function evaluateEagerOperator(walk: Walk, node: ts.BinaryExpression, left: ValueId): ValueId {
  const right = walk.evaluate(node.right, 'kept');
  const { kind } = node.operatorToken;
  const operator = operatorText(kind);
  return comparisons.includes(kind)
    ? normalisedComparison(walk, walk.range(node.pos, node.end), operator, left, right)
    : walk.add({ kind: 'binary', span: walk.range(node.pos, node.end), operator, left, right });
}

export function normalisedComparison(walk: Walk, span: Span, operator: string, left: ValueId, right: ValueId): ValueId {
  const swapped = isReversed(walk, span, operator, walk.values[left], walk.values[right]) ? swappedOperators.get(operator) : undefined;
  return swapped === undefined ? compare(walk, span, operator, left, right) : compare(walk, span, swapped, right, left);
}

/** The operator to use when the operands are swapped. `0 < n` is recorded as `n > 0`, so analyses find the constant on the right. */
const swappedOperators: ReadonlyMap<string, string> = new Map([
  ['<', '>'],
  ['<=', '>='],
  ['>', '<'],
  ['>=', '<='],
  ['==', '=='],
  ['===', '==='],
  ['!=', '!='],
  ['!==', '!=='],
]);

function compare(walk: Walk, span: Span, operator: string, left: ValueId, right: ValueId): ValueId {
  const reduced = booleanComparison(walk, span, operator, left, right);
  if (reduced !== undefined) return reduced;
  const value = walk.add({ kind: 'binary', span, operator, left, right });
  walk.events.push({ kind: 'compare', operator, left, right, value, span });
  return value;
}

export function visitPrefix(walk: Walk, node: ts.PrefixUnaryExpression): ValueId {
  const { operator } = node;
  if (operator === PlusPlusToken || operator === MinusMinusToken) return visitIncrement(walk, node);
  return negativeNumber(walk, node) ?? unary(walk, node, operatorText(operator), node.operand);
}

export function visitTypeOf(walk: Walk, node: ts.TypeOfExpression): ValueId {
  return unary(walk, node, 'typeof', node.expression);
}

function unary(walk: Walk, node: ts.Node, operator: string, inner: ts.Expression): ValueId {
  if (operator === '!') return negate(walk, walk.span(node), evaluateTest(walk, inner));
  const operand = walk.evaluate(inner, 'kept');
  return walk.add({ kind: 'unary', span: walk.range(node.pos, node.end), operator, operand });
}

export function visitVoid(walk: Walk, node: ts.VoidExpression): ValueId {
  walk.evaluate(node.expression, 'dropped');
  return walk.add({ kind: 'undefined', span: walk.range(node.pos, node.end) });
}

export function visitAwait(walk: Walk, node: ts.AwaitExpression): ValueId {
  const step = walk.scan.steps.get(node.expression);
  return step === undefined
    ? awaitValue(walk, walk.evaluate(node.expression, 'awaited'), walk.range(node.pos, node.end))
    : inlineSteps(walk, step);
}

export function visitYield(walk: Walk, node: ts.YieldExpression): ValueId {
  const span = walk.range(node.pos, node.end);
  if (node.expression === undefined) walk.events.push({ kind: 'yield', span });
  else walk.events.push({ kind: 'yield', value: walk.evaluate(node.expression, 'kept'), span });
  return walk.add({ kind: 'unknown', span, what: 'yield' });
}
