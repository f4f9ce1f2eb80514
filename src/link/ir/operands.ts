/** The edges from a value to the values that it is computed from. */
import type { CallEvent, FileFacts, Value, ValueId } from '../../extract/file-facts.ts';

/** The label of an edge. In each example the edge leads to `x`. */
export type Edge =
  | 'awaited' // await x
  | 'merge' // a local at a join or loop head, assigned x on one path
  | 'variable' // a captured variable, assigned x anywhere
  | 'choice' // x ?? x, x || x, x && x, a ? x : x
  | 'test' // x ? a : b
  | 'default' // (x = a) => …
  | 'fallback' // (a = x) => …
  | 'member' // x.a
  | 'key' // a[x]
  | 'element' // for (const a of x)
  | 'rest' // const { ...a } = x
  | 'binary' // x + x
  | 'unary' // !x
  | 'template' // `${x}`
  | 'callee' // x()
  | 'receiver' // x.a()
  | 'argument' // a(x)
  | 'array' // [x, ...x]
  | 'property' // { a: x }
  | 'computed' // { [a]: x }
  | 'spread'; // { ...x }

export type Edges = readonly Edge[];

/** The value may be the operand itself. */
export const ALIAS: Edges = ['awaited', 'merge', 'variable', 'choice', 'default', 'fallback'];
/** An operator computes the value from the operand. */
export const OPERATOR: Edges = ['binary', 'unary', 'template'];
/** The value is an object literal that contains the operand. */
export const OBJECT: Edges = ['property', 'computed', 'spread'];
/** The value is a literal or a captured variable that contains the operand. */
export const CONTENTS: Edges = [...OBJECT, 'array', 'variable'];
/** Subexpressions, without entering literals, captured variables or collections. */
export const EXPRESSION: Edges = [
  'member',
  'callee',
  'argument',
  'awaited',
  ...OPERATOR,
  'choice',
  'test',
  'merge',
  'default',
  'fallback',
  'key',
];

const NONE: readonly ValueId[] = [];

/** The operands of a value along the given edges, in source order. */
export function operands(facts: FileFacts, value: Value, edges: Edges): readonly ValueId[] {
  switch (value.kind) {
    case 'member': {
      const object = edges.includes('member') ? [value.object] : NONE;
      return typeof value.property !== 'string' && edges.includes('key') ? [...object, value.property] : object;
    }
    case 'result':
      return callOperands(facts, facts.calls[value.call], edges);
    case 'awaited':
      return edges.includes('awaited') ? [value.value] : NONE;
    case 'merge':
      return edges.includes('merge') ? value.values : NONE;
    case 'variable':
      return edges.includes('variable') ? (facts.bindings[value.binding]?.writes ?? []).map((write) => write.value) : NONE;
    case 'choice': {
      const options = edges.includes('choice') ? value.options : NONE;
      return value.test !== undefined && edges.includes('test') ? [value.test, ...options] : options;
    }
    case 'default': {
      const passed = edges.includes('default') ? [value.value] : NONE;
      return edges.includes('fallback') ? [...passed, value.fallback] : passed;
    }
    case 'element':
    case 'rest':
      return edges.includes(value.kind) ? [value.of] : NONE;
    case 'binary':
      return edges.includes('binary') ? [value.left, value.right] : NONE;
    case 'unary':
      return edges.includes('unary') ? [value.operand] : NONE;
    case 'template':
      return edges.includes('template') ? value.parts : NONE;
    case 'array':
      return edges.includes('array') ? value.elements.map((element) => element.value) : NONE;
    case 'object': {
      const found: ValueId[] = [];
      for (const member of value.members) {
        if (member.kind !== 'accessor' && edges.includes(member.kind)) found.push(member.value);
      }
      return found;
    }
    case 'constant':
    case 'undefined':
    case 'bigint':
    case 'regexp':
    case 'function':
    case 'class':
    case 'parameter':
    case 'import':
    case 'module':
    case 'global':
    case 'this':
    case 'super':
    case 'caught':
    case 'unknown':
      return NONE;
  }
}

function callOperands(facts: FileFacts, call: CallEvent | undefined, edges: Edges): readonly ValueId[] {
  if (call === undefined) return NONE;
  const found = edges.includes('callee') ? [call.callee] : [];
  const callee = facts.values[call.callee];
  if (callee?.kind === 'member' && edges.includes('receiver')) found.push(callee.object);
  if (edges.includes('argument')) for (const { value } of call.arguments) found.push(value);
  return found;
}

/** Edges that cannot form a cycle. */
type AcyclicEdge = Exclude<Edge, 'merge' | 'variable'>;

/** Follows the first operand for as long as there is one: `a` of `a.b.c`. */
export function rootOf<Id extends ValueId | undefined>(facts: FileFacts, id: Id, edges: readonly AcyclicEdge[] = ['member']): ValueId | Id {
  if (id === undefined) return id;
  for (let root: ValueId = id; ;) {
    const value = facts.values[root];
    const next = value && operands(facts, value, edges)[0];
    if (next === undefined) return root;
    root = next;
  }
}
