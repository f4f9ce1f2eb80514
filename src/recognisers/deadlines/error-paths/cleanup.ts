/** Whether an error skips a release, or leaves an outer variable in the state that it has while the call runs. */
import type { FunctionFacts, Node, ValueId, WriteEvent } from '../../../extract/file-facts.ts';
import { isReleaseName } from '../../../link/heuristics/lock-releases.ts';
import { enclosuresOf, isCatchClause, isFinallyBlock, isTryBlock } from '../../../link/ir/enclosing.ts';
import { exitsOf } from '../../../link/ir/exits.ts';
import { literalAt } from '../../../link/ir/literals.ts';
import { nodesIn } from '../../../link/ir/nodes.ts';
import { rootOf } from '../../../link/ir/operands.ts';
import { contains } from '../../../link/ir/span.ts';
import type { FileUnit } from '../../../link/ir/unit.ts';
import { calleeName, valueName } from '../../../link/values/name.ts';
import { receiverOf } from '../../../link/values/words.ts';

/** The nodes of a function, as they relate to one failure. */
export interface Split {
  readonly before: readonly Node[];
  readonly skipped: readonly Node[];
  readonly onError: readonly Node[];
}

/** Splits a function at a node that throws. A catch clause that runs to its end resumes the code after its `try` statement. */
export function splitAt({ body }: FunctionFacts, failing: Node): Split {
  const tries = enclosuresOf(body, failing).flatMap(({ region }) => (region.kind === 'try' ? [region] : []));
  const catching = enclosuresOf(body, failing).findLast((around) => isTryBlock(around) && 'catch' in around.region)?.region;
  const resumes = catching?.kind === 'try' && exitsOf(catching.catch?.body ?? []).length === 0 ? catching.span[1] : Infinity;
  const runsOnError = (node: Node): boolean =>
    node.span[0] >= resumes ||
    enclosuresOf(body, node).some(
      (around) => tries.some((region) => region === around.region) && (isFinallyBlock(around) || isCatchClause(around)),
    );
  const nodes = nodesIn(body);
  const later = nodes.filter(({ span }) => span[1] > failing.span[1]);
  return {
    before: nodes.filter(({ span }) => span[1] <= failing.span[0]),
    skipped: later.filter((node) => !runsOnError(node)),
    onError: later.filter(runsOnError),
  };
}

/** `running = true; await fetch(url); running = false;`, or `client.release()` outside a `finally`. */
export function skipsCleanup(unit: FileUnit, fn: FunctionFacts, split: Split): boolean {
  const changesIn = (nodes: readonly Node[]): readonly Change[] => nodes.flatMap((node) => changeAt(unit, fn, node) ?? []);
  const before = changesIn(split.before);
  const pending = [
    ...before.filter(({ does }) => does === 'set'),
    ...changesIn(split.skipped).filter(({ does, target }) => does === 'reset' || before.some((earlier) => earlier.target === target)),
  ];
  const undone = changesIn(split.onError);
  return pending.some(({ target }) => !undone.some((change) => change.target === target));
}

interface Change {
  readonly target: string;
  readonly does: 'set' | 'reset' | 'write';
}

function changeAt(unit: FileUnit, fn: FunctionFacts, node: Node): Change | undefined {
  if (node.kind === 'write') {
    const target = outerTarget(unit, fn, node);
    const value = literalAt(unit, node.value);
    const resets = ['delete', '--', '-='].includes(node.operator) || unit.facts.values[node.value ?? -1]?.kind === 'undefined';
    if (target === undefined) return undefined;
    return { target, does: resets || value === false || value === null ? 'reset' : value === true ? 'set' : 'write' };
  }
  if (node.kind !== 'call') return undefined;
  const callee = calleeName(unit, node);
  const name = callee.slice(callee.lastIndexOf('.') + 1);
  const receiver = receiverOf(unit, node);
  if (isReleaseName(name)) return { target: `${callee}()`, does: 'reset' };
  // `active.add(id)` and `active.delete(id)` set and reset an entry.
  if (receiver === undefined || !['add', 'set', 'delete', 'del'].includes(name) || !isOuter(unit, fn, receiver)) return undefined;
  return { target: `${valueName(unit, receiver)}[]`, does: 'write' };
}

function outerTarget(unit: FileUnit, fn: FunctionFacts, { target }: WriteEvent): string | undefined {
  if (target.kind === 'binding') {
    const binding = unit.facts.bindings[target.binding];
    return binding?.function === fn.id ? undefined : binding?.name;
  }
  const property = typeof target.property === 'string' ? `.${target.property}` : '[]';
  return isOuter(unit, fn, target.object) ? valueName(unit, target.object) + property : undefined;
}

/** Whether the object outlives the function's call. A parameter, such as the request, is taken not to. */
function isOuter({ facts }: FileUnit, fn: FunctionFacts, id: ValueId): boolean {
  const root = facts.values[rootOf(facts, id)];
  if (root?.kind === 'variable') return facts.bindings[root.binding]?.function !== fn.id;
  if (root === undefined || root.kind === 'parameter') return false;
  return root.kind === 'this' || root.kind === 'import' || root.kind === 'global' || !contains(fn.span, root.span);
}
