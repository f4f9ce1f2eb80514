/** Reads of a response's status that cannot keep an error response from being used. */
import { forwardSlice } from '../../link/dataflow/index.ts';
import { functionBody, nodesIn, type Block, type BranchRegion, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import type { Program } from '../../link/values/index.ts';
import { isLog } from '../errors/index.ts';
import { StatusEvaluator } from '../retries/index.ts';

const SUCCESS_STATUSES = [200, 201, 202, 204, 206];
const SERVER_ERROR = 500;
const EDGES = ['same', 'operand', 'part'] as const;

/** The value `read`, such as `response.ok`, goes nowhere except to logs and to `if` statements that ignore a server error. */
export function isIneffectiveCheck(program: Program, unit: FileUnit, read: ValueId): boolean {
  const member = unit.value(read);
  const { ids, uses } = forwardSlice(program, unit, read, { edges: EDGES });
  if (member?.kind !== 'member' || hasUnlistedUse(unit, ids)) return false;
  return uses.every((use) => {
    if (use.as === 'argument') return isLog(program, unit, use.call);
    if (use.as !== 'test') return EDGES.some((edge) => edge === use.as);
    const branches = nodesIn(functionBody(unit, use.function))
      .filter((node) => node.kind === 'branch')
      .filter(({ form, test }) => form === 'if' && ids.has(test));
    return branches.length > 0 && branches.every((branch) => ignoresServerError(program, unit, member.object, branch));
  });
}

/** A slice omits these uses: `ok ? a : b`, `handlers[status]` and `this.ok = ok`. */
function hasUnlistedUse({ facts, index }: FileUnit, ids: ReadonlySet<ValueId | string | undefined>): boolean {
  return (
    facts.values.some(
      (value) => (value.kind === 'choice' && ids.has(value.test)) || (value.kind === 'member' && ids.has(value.property)),
    ) || [...index.memberWrites.values()].flat().some(({ event }) => ids.has(event.value))
  );
}

/** Matches `if (!response.ok) log(…)`, `if (response.status === 404) return null` and `if (response.ok) throw …`. */
function ignoresServerError(program: Program, unit: FileUnit, response: ValueId, branch: BranchRegion): boolean {
  const armFor = (status: number): Block | undefined => {
    const evaluator = new StatusEvaluator(program, status, (ref) => ref.unit === unit && ref.id === response);
    const truth = evaluator.truthOf({ unit, id: branch.test });
    if (typeof truth !== 'boolean') return undefined;
    return truth ? branch.then : branch.else;
  };
  // `new Error(…)` without `throw` does nothing either.
  const onlyLogs = (arm: Block | undefined): boolean =>
    arm?.every((node) => node.kind === 'call' && (node.construct || isLog(program, unit, node))) === true;
  return onlyLogs(armFor(SERVER_ERROR)) && SUCCESS_STATUSES.map(armFor).every((arm) => onlyLogs(arm) || arm?.at(-1)?.kind === 'throw');
}
