/** Calls that run only while a connection is not open yet. */
import { callersOf, functionOf } from '../../link/callgraph/index.ts';
import { CONNECTION_CLOSE, CONNECTION_STATE } from '../../link/heuristics/index.ts';
import { callsWithin, conditionsKnownAt, rootOf, type Atom, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';

/** `closed`: the call is skipped while the connection is open. `tested`: a condition reads the state, but its outcome is unknown. */
export type ConnectionGuard = 'closed' | 'tested';

/** Finds a test such as `if (connection.readyState !== 0) return;` before the call, or before every call of its function. */
export function connectionGuardOf(program: Program, ref: CallRef): ConnectionGuard | undefined {
  const callers = callersOf(program, functionOf(ref));
  if (closesAfterwards(ref) || (callers.length > 0 && callers.every(closesAfterwards))) return undefined;
  const own = guardAt(ref);
  if (own !== undefined) return own;
  const outer = callers.map(guardAt);
  if (outer.length === 0 || outer.includes(undefined)) return undefined;
  return outer.includes('tested') ? 'tested' : 'closed';
}

/** Whether the function closes a connection after the call. `client.end()` counts, but `response.end()` on a parameter does not. */
function closesAfterwards({ unit, call }: CallRef): boolean {
  return callsWithin(unit, call.function).some(
    (one) =>
      one.span[0] > call.span[1] &&
      CONNECTION_CLOSE.test(unit.callName(one)) &&
      unit.value(rootOf(unit.facts, one.callee))?.kind !== 'parameter',
  );
}

function guardAt({ unit, call }: CallRef): ConnectionGuard | undefined {
  const guards = conditionsKnownAt(unit, call).map((atom) => guardOf(unit, atom));
  return guards.includes('closed') ? 'closed' : guards.find((guard) => guard !== undefined);
}

/** Evaluates the test for an open connection, whose state is 1 or true. */
function guardOf(unit: FileUnit, { value: id, truth }: Atom): ConnectionGuard | undefined {
  if (isConnectionState(unit, id)) return truth ? undefined : 'closed';
  const test = unit.value(id);
  if (test?.kind === 'choice') return test.options.some((value) => guardOf(unit, { value, truth }) !== undefined) ? 'tested' : undefined;
  if (test?.kind !== 'binary' || !(isConnectionState(unit, test.left) || isConnectionState(unit, test.right))) return undefined;
  const other = unit.value(test.right);
  const whenOpen =
    other?.kind === 'constant' && typeof other.value !== 'string' ? compareWithOpenState(test.operator, Number(other.value)) : undefined;
  if (whenOpen === undefined) return 'tested';
  return whenOpen === truth ? undefined : 'closed';
}

function isConnectionState(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  if (value?.kind === 'variable') return CONNECTION_STATE.test(unit.binding(value.binding)?.name ?? '');
  const named = value?.kind === 'result' ? unit.call(value.call)?.callee : id;
  return value?.kind !== 'constant' && CONNECTION_STATE.test(unit.identifier(named) ?? '');
}

/** Evaluates `1 <operator> other`. Undefined if the operator is not a comparison. */
function compareWithOpenState(operator: string, other: number): boolean | undefined {
  switch (operator) {
    case '==':
    case '===':
      return other === 1;
    case '!=':
    case '!==':
      return other !== 1;
    case '>':
      return other < 1;
    case '>=':
      return other <= 1;
    case '<':
      return other > 1;
    case '<=':
      return other >= 1;
    default:
      return undefined;
  }
}
