/** With `export const maxDuration = 30`, the platform stops the holder before a lease of 60 seconds expires. */
import { callersByName, callersOf, factsOf, functionOf, someCaller, unitsMentioning } from '../../link/callgraph/index.ts';
import type { FunctionRef } from '../../link/callgraph/index.ts';
import { search, sourcesOf } from '../../link/dataflow/index.ts';
import { argumentIds, enclosingCallbackCalls, MODULE } from '../../link/ir/index.ts';
import type { LockAcquisition } from '../../link/program-facts.ts';
import type { Abstract, CallRef, Program } from '../../link/values/index.ts';
import { entriesIn } from '../../models/entries/index.ts';
import { platformTimeLimitMs } from '../latency/index.ts';
import type { Ttl } from './model/site-fields.ts';

/** Empty unless every entry point that leads to the acquisition has a time limit within the lease. */
export function platformLimitOf(program: Program, acquire: CallRef, ttl: Ttl): Pick<LockAcquisition, 'endedInTime' | 'limitEqualsLease'> {
  const leaseMs = ttl.kind === 'finite' ? ttl.ms : undefined;
  if (leaseMs === undefined) return {};
  const isLimited = ({ unit }: Pick<FunctionRef, 'unit'>): boolean => (platformTimeLimitMs(program, unit) ?? Infinity) <= leaseMs;
  const holder = outermostFunction(acquire);
  // The search by name is cheap. Most locks end here, without the call graph of the whole program.
  if (!isLimited(holder) && someCaller(program, holder, { edges: 'by-name', matches: isLimited, next: outermostFunction }) === 'no')
    return {};
  const callers = (fn: FunctionRef): readonly CallRef[] => [...callersOf(program, fn), ...callersByName(program, fn.unit, fn.function)];
  const { visited } = search([holder], { key: (fn) => factsOf(fn) ?? fn.unit, next: (fn) => callers(fn).map(outermostFunction) });
  const unlimited = visited.filter((fn) => !isLimited(fn));
  // The second test evaluates every argument in each file that names the function, so it comes last.
  if (unlimited.some((fn) => callers(fn).length === 0) || unlimited.some((fn) => mayBeStartedElsewhere(program, fn))) return {};
  return {
    endedInTime: true,
    ...(visited.some(({ unit }) => platformTimeLimitMs(program, unit) === leaseMs) && { limitEqualsLease: true }),
  };
}

/** A callback runs in the process of the function that passes it. */
function outermostFunction({ unit, call }: CallRef): FunctionRef {
  const calls = [call, ...enclosingCallbackCalls(unit, call, MODULE)];
  return functionOf({ unit, call: calls.at(-1) ?? call });
}

/** It is an entry point itself, or is passed by name, as in `setInterval(sync, 60_000)`. */
function mayBeStartedElsewhere(program: Program, fn: FunctionRef): boolean {
  const isSame = (value: Abstract): boolean => value.is === 'function' && factsOf(value) === factsOf(fn);
  return unitsMentioning(program, fn.unit, factsOf(fn)?.name ?? '').some(
    (unit) =>
      entriesIn(program, unit).some(({ handlers }) => handlers.some(isSame)) ||
      unit.facts.calls
        .flatMap(argumentIds)
        .flatMap((id) => sourcesOf(unit, id, { edges: ['property', 'array'] }).ids)
        .some((id) => isSame(program.evaluate({ unit, id }))),
  );
}
