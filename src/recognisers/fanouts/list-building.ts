/** Where the elements of a list come from: insertions, and callbacks whose result a wrapper returns. */
import { ID_FIELD } from '../../link/heuristics/index.ts';
import {
  argumentId,
  enclosing,
  functionLiteral,
  type CallEvent,
  type FileUnit,
  type FunctionFacts,
  type ValueId,
} from '../../link/ir/index.ts';
import { callees, type Program } from '../../link/values/index.ts';
import { isInstrumentationCall, isNamedAsWrapper } from '../../models/calls/index.ts';
import { isUnresolvedCallee } from '../../models/summaries/index.ts';

/** Matches `byId.set(row.id, row)` outside any branch. A condition might select few rows. */
function setsEveryElementById(unit: FileUnit, call: CallEvent): boolean {
  return ID_FIELD.test(unit.identifier(argumentId(call, 0)) ?? '') && !enclosing(unit, call).some(({ region }) => region.kind === 'branch');
}

/** The calls that add elements to a list, a set or a map. */
export function pushesTo(unit: FileUnit, list: ValueId): readonly CallEvent[] {
  return unit.facts.calls.filter((call) => {
    const callee = unit.callee(call);
    return (
      callee?.kind === 'member' &&
      callee.object === list &&
      (/^(push|unshift|add)$/.test(String(callee.property)) || (callee.property === 'set' && setsEveryElementById(unit, call)))
    );
  });
}

/** `map` is included because it is often used in place of `forEach`. */
export const isForEachOrMap = (method: string | ValueId): boolean => method === 'forEach' || method === 'map';

/** The callback whose result a library call returns: `db.transaction((tx) => tx.orders.findMany())`. */
export function callbackGivingResult(program: Program, unit: FileUnit, call: CallEvent): FunctionFacts | undefined {
  const [work, ...others] = call.arguments.flatMap(({ value }) => functionLiteral(unit, value) ?? []);
  if (work === undefined || others.length > 0) return undefined;
  const ref = { unit, call };
  const runs = callees(program, ref).some((callee) =>
    callee.is === 'operation'
      ? 'runs' in callee.operation && !('forEachOf' in callee.operation)
      : isUnresolvedCallee(callee) && (isNamedAsWrapper(ref) || isInstrumentationCall(ref)),
  );
  return runs ? work : undefined;
}
