import { flowsFrom } from '../../link/dataflow/index.ts';
import { DATABASE_WORDS, LOCAL_WORK, SERVICE_CLIENT_NAME } from '../../link/heuristics/index.ts';
import { callsWithin, CONTENTS, EXPRESSION, functionArguments, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import { calleeText, type Program } from '../../link/values/index.ts';
import { arrayCallbackOf, awaitsUnresolved } from '../../models/calls/index.ts';
import { isOwnStore, outgoingOfCall } from '../../models/summaries/index.ts';
import { bodiesIn, type Body } from '../transactions/index.ts';
import { anyMatches, argumentNames, siteAt } from './site.ts';

/** Awaits in a transaction that lead to unresolved code, and neither use its handle nor look like a query. */
export function transactionAwaits(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return bodiesIn(program, unit).flatMap((body) =>
    withoutHandle(unit, body).flatMap((call) => {
      const ref = { unit, call };
      const name = calleeText(unit, call);
      if (anyMatches(DATABASE_WORDS, [name, ...argumentNames(ref)])) return [];
      if (!awaitsUnresolved(program, ref)) return [];
      const reached = outgoingOfCall(program, ref, 'any');
      if (reached.length > 0 && reached.every(({ callee }) => isOwnStore(callee.library.category))) return [];
      const negligible = (reached.length === 0 && LOCAL_WORK.test(unit.callName(call))) || onlyRunsCallbacks(program, unit, call, body);
      return [{ ...siteAt(unit, 'transaction-await', name, call.span), negligible, cause: `${unit.path} ${name}` }];
    }),
  );
}

/** An array method, or a call whose callback uses the handle, if the callback waits for no other unresolved code. */
function onlyRunsCallbacks(program: Program, unit: FileUnit, call: CallEvent, body: Body): boolean {
  const callbacks = functionArguments(unit, call);
  const inner = callbacks.flatMap((id) => callsWithin(unit, id));
  const others = inner.filter((one) => !usesHandle(unit, one, body));
  const isArrayMethod = callbacks.length > 0 && arrayCallbackOf(unit, call) !== undefined;
  return (isArrayMethod || others.length < inner.length) && !others.some((one) => awaitsUnresolved(program, { unit, call: one }));
}

/** Where the transaction is implicit no call has a handle, so only a name sets a service apart from a query. */
function withoutHandle(unit: FileUnit, body: Body): readonly CallEvent[] {
  // A method that its base class runs in a transaction is placed at one of its own calls, which gives no handle.
  const others = body.calls.includes(body.at) ? body.calls : body.calls.filter((call) => !usesHandle(unit, call, body));
  if (others.length < body.calls.length) return others;
  return others.filter((call) => SERVICE_CLIENT_NAME.test(unit.identifier(unit.receiverId(call)) ?? ''));
}

/** The handle is the callback's parameter, or what the opening call returns or is made on. */
function usesHandle(unit: FileUnit, call: CallEvent, { at, extent }: Body): boolean {
  const callback = extent && unit.passedTo(extent.function)?.call === at ? extent.function : undefined;
  const handles = [at.result, callback === undefined ? unit.receiverId(at) : undefined];
  return flowsFrom(unit, call.result, {
    edges: [...EXPRESSION, ...CONTENTS],
    // A row that was read through the handle is not the handle.
    barrier: (value) => value.kind === 'awaited' && value.value !== at.result,
    matches: (value, id) => handles.includes(id) || (value.kind === 'parameter' && value.function === callback),
  }).found;
}
