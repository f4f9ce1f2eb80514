/** The conditions under which a retry makes another attempt. */
import { conditionsKnownAt, contains, functionBody, isLiteral, nodesIn, stepsIn } from '../../link/ir/index.ts';
import type { Atom, Block, CallEvent, FileUnit, LoopRegion, Span } from '../../link/ir/index.ts';
import type { RetryConstruct } from '../../link/program-facts.ts';
import { optionAt, type Frame, type FunctionValue, type Program } from '../../link/values/index.ts';
import { optionSites } from '../retries/index.ts';

/** Code that decides whether another attempt is made. */
export interface Gate {
  readonly unit: FileUnit;
  readonly frame?: Frame | undefined;
  readonly block: Block;
  /** For each path that allows an attempt, the conditions on it. */
  readonly paths: readonly (readonly Atom[])[];
}

/** Any one of these gates can stop the retry. */
export function gatesOf(program: Program, unit: FileUnit, retry: RetryConstruct): readonly Gate[] {
  const span = spanOf(retry);
  if (retry.form === 'loop') {
    const nodes = unit.facts.functions.filter((fn) => contains(fn.span, span)).flatMap(({ body }) => nodesIn(body));
    return nodes.flatMap((node) => (node.kind === 'loop' && contains(node.headSpan, span) ? loopGates(unit, node) : []));
  }
  const call = callAt(unit, span);
  if (call === undefined) return [];
  if (retry.form === 'recursion' || retry.form === 'timer') {
    return [{ unit, block: functionBody(unit, call.function), paths: [conditionsKnownAt(unit, call)] }];
  }
  return optionSites(program, { unit, call }).flatMap(({ facts, options }) => {
    const [predicate, hook] = [facts.predicate, facts.delay.hook].map((path) =>
      path === undefined ? undefined : optionAt(program, options, path),
    );
    return [
      ...(predicate?.is === 'function' ? [predicateGate(predicate, true)] : []),
      ...(hook?.is === 'function' ? [blockGate(hook, functionBody(hook.unit, hook.function), 'return')] : []),
    ];
  });
}

export function spanOf({ location }: RetryConstruct): Span {
  return [location.start.offset, location.end.offset];
}

/** The innermost call that contains the span. */
export function callAt(unit: FileUnit, span: Span): CallEvent | undefined {
  return unit.facts.calls.filter((call) => contains(call.span, span)).sort((a, b) => b.span[0] - a.span[0] || a.span[1] - b.span[1])[0];
}

/** The paths on which a function may return this truth value. */
export function predicateGate({ unit, frame, function: id }: FunctionValue, truth: boolean): Gate {
  const block = functionBody(unit, id);
  const paths = stepsIn(block).flatMap(({ node, passed }) => {
    if (node !== undefined && node.kind !== 'return') return [];
    if (node?.value === undefined) return truth ? [] : [passed];
    return isLiteral(unit, node.value, !truth) ? [] : [[...passed, { value: node.value, truth }]];
  });
  return { unit, frame, block, paths };
}

/** The paths that reach the end of a block, or leave it by `exit`. */
function blockGate({ unit, frame }: Pick<Gate, 'unit' | 'frame'>, block: Block, exit: 'continue' | 'return'): Gate {
  const paths = stepsIn(block).flatMap(({ node, passed }) => (node === undefined || node.kind === exit ? [passed] : []));
  return { unit, frame, block, paths };
}

function loopGates(unit: FileUnit, loop: LoopRegion): readonly Gate[] {
  const test = loop.test === undefined ? [] : [{ unit, block: [loop], paths: [[{ value: loop.test, truth: true }]] }];
  const handlers = loop.body.flatMap((node) => {
    if (node.kind !== 'try' || node.catch === undefined) return [];
    const handler = blockGate({ unit }, node.catch.body, 'continue');
    // `try { if (response.ok) return response; }` also repeats without entering the handler.
    return [{ ...handler, paths: [...handler.paths, ...blockGate({ unit }, node.block, 'continue').paths] }];
  });
  return [...test, ...handlers, blockGate({ unit }, loop.body, 'continue')];
}
