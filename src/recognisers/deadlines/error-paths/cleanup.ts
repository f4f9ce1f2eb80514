/** Whether an error skips a release, or the reset of an outer variable. A write that records progress must be skipped, and is none. */
import { isReleaseName } from '../../../link/heuristics/index.ts';
import {
  argumentId,
  callsOnReceiver,
  contains,
  enclosuresOf,
  endsAfter,
  exitsOf,
  functionLiteral,
  isCatchClause,
  isFinallyBlock,
  isTryBlock,
  literalAt,
  nodesIn,
  rootOf,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, Node, ValueId, WriteEvent } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { calleeText, lastSegment, valueName, type Program } from '../../../link/values/index.ts';
import { hazardAt, type Hazard } from '../model/hazard.ts';

/**
 * `running = true; await fetch(url); running = false;`, or `client.release()` outside a `finally`.
 * A catch clause that runs to its end resumes the code after its `try` statement.
 */
export function skippedCleanupAt(program: Program, unit: FileUnit, fn: FunctionFacts, failing: Node): Hazard | undefined {
  const { body } = fn;
  const targets = changesByTarget(program, fn, unit);
  if (targets.length === 0) return undefined;
  const tries = enclosuresOf(body, failing).flatMap(({ region }) => (region.kind === 'try' ? [region] : []));
  const catching = enclosuresOf(body, failing).findLast((around) => isTryBlock(around) && 'catch' in around.region)?.region;
  const resumes = catching?.kind === 'try' && exitsOf(catching.catch?.body ?? []).length === 0 ? catching.span[1] : Infinity;
  const runsOnError = (node: Node): boolean =>
    node.span[0] >= resumes ||
    enclosuresOf(body, node).some(
      (around) => tries.some((region) => region === around.region) && (isFinallyBlock(around) || isCatchClause(around)),
    );
  const skipped = targets.values().map(({ nodes, lastReset, lastUndo }) => {
    program.effort.step();
    const isChangedBefore = nodes.some(({ span }) => span[1] <= failing.span[0]);
    const cleanup = [lastReset, isChangedBefore ? lastUndo : undefined].find((node) => node && endsAfter(node, failing));
    const runsAnyway = (): boolean => tries.length > 0 && nodes.some((node) => endsAfter(node, failing) && runsOnError(node));
    return cleanup && !runsAnyway() ? cleanup : undefined;
  });
  const first = skipped.find((node) => node !== undefined);
  return first && skipOf(unit, fn, first);
}

/** `load().then(() => { running = false; })`: the first reset in the skipped callback that no later callback of the chain makes too. */
export function skippedCleanupInThen(unit: FileUnit, call: CallEvent): readonly Hazard[] {
  const fn = unit.methodName(call) === 'then' ? functionLiteral(unit, argumentId(call, 0)) : undefined;
  if (fn === undefined) return [];
  const others = [...call.arguments.slice(1), ...callsOnReceiver(unit, call.result).flatMap((next) => next.arguments)];
  const onError = others.flatMap(({ value }) => nodesIn(functionLiteral(unit, value)?.body ?? []));
  const undone = new Set(onError.map((node) => changeAt(unit, fn, node)?.target));
  const reset = nodesIn(fn.body).find((node) => {
    const change = changeAt(unit, fn, node);
    return change?.does === 'reset' && !undone.has(change.target);
  });
  return reset === undefined ? [] : [skipOf(unit, fn, reset)];
}

function skipOf(unit: FileUnit, fn: FunctionFacts, node: Node): Hazard {
  const name = node.kind === 'call' ? `\`${calleeText(unit, node)}\`` : `the update of \`${changeAt(unit, fn, node)?.target ?? ''}\``;
  return hazardAt('no-skipped-cleanup', unit, node.span, name);
}

/** The nodes that change one target, in the order in which they end. */
interface TargetChanges {
  readonly nodes: Node[];
  lastReset?: Node;
  lastUndo?: Node;
}

/** A target that is never reset needs no cleanup, and is left out. */
const changesByTarget = defineQuery((program: Program, fn: FunctionFacts, unit: FileUnit): readonly TargetChanges[] => {
  const byTarget = new Map<string, TargetChanges>();
  for (const node of nodesIn(fn.body).toSorted((a, b) => a.span[1] - b.span[1])) {
    program.effort.step();
    const change = changeAt(unit, fn, node);
    if (change === undefined) continue;
    const changes = byTarget.getOrInsertComputed(change.target, (): TargetChanges => ({ nodes: [] }));
    changes.nodes.push(node);
    if (change.does === 'undo') changes.lastUndo = node;
    if (change.does === 'reset') changes.lastReset = node;
  }
  return [...byTarget.values()].filter(({ lastReset, lastUndo }) => (lastReset ?? lastUndo) !== undefined);
});

interface Change {
  readonly target: string;
  /** An `undo`, such as `active--` or `state = 'idle'`, is a cleanup only if the function has changed that target before. */
  readonly does: 'reset' | 'undo' | 'write';
}

function changeAt(unit: FileUnit, fn: FunctionFacts, node: Node): Change | undefined {
  if (node.kind === 'write') {
    const target = outerTarget(unit, fn, node);
    const value = literalAt(unit, node.value);
    if (target === undefined) return undefined;
    if (value === false || value === null || unit.value(node.value)?.kind === 'undefined') return { target, does: 'reset' };
    const isUndo = ['delete', '--', '-='].includes(node.operator) || (node.operator === '=' && value !== undefined && value !== true);
    return { target, does: isUndo ? 'undo' : 'write' };
  }
  if (node.kind !== 'call') return undefined;
  const callee = calleeText(unit, node);
  const name = lastSegment(callee);
  const receiver = unit.receiverId(node);
  if (isReleaseName(name)) return { target: `${callee}()`, does: 'reset' };
  // `active.add(id)` and `active.delete(id)` set and reset an entry.
  if (receiver === undefined || !['add', 'set', 'delete', 'del'].includes(name) || !isOuter(unit, fn, receiver)) return undefined;
  return { target: `${valueName(unit, receiver)}[]`, does: name.startsWith('del') ? 'undo' : 'write' };
}

function outerTarget(unit: FileUnit, fn: FunctionFacts, { target }: WriteEvent): string | undefined {
  if (target.kind === 'binding') {
    const binding = unit.binding(target.binding);
    return binding?.function === fn.id ? undefined : binding?.name;
  }
  const property = typeof target.property === 'string' ? `.${target.property}` : '[]';
  return isOuter(unit, fn, target.object) ? valueName(unit, target.object) + property : undefined;
}

/** Whether the object outlives the function's call. A parameter, such as the request, is taken not to. */
function isOuter(unit: FileUnit, fn: FunctionFacts, id: ValueId): boolean {
  const root = unit.value(rootOf(unit.facts, id));
  if (root?.kind === 'variable') return unit.binding(root.binding)?.function !== fn.id;
  if (root === undefined || root.kind === 'parameter') return false;
  return root.kind === 'this' || root.kind === 'import' || root.kind === 'global' || !contains(fn.span, root.span);
}
