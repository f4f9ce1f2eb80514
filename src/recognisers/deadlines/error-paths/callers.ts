/** Whether a failure of a call stays within one request or job. Only the callers decide that, whatever catches the error. */
import { factsOf, functionOf, isFileLocal, unitsCalling } from '../../../link/callgraph/index.ts';
import { flowsFrom, search } from '../../../link/dataflow/index.ts';
import { contains, enclosing, enclosingTries, EXPRESSION, functionLiteral, isAwaited } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, LoopRegion, ValueId } from '../../../link/ir/index.ts';
import { defineQuery, limits, programOrFile } from '../../../link/query/index.ts';
import { callees, type Callee, type CallRef, type Program } from '../../../link/values/index.ts';
import { mayBeStartUpRoot } from '../../../models/start-up/index.ts';
import { hazardAt, type Hazard } from '../model/hazard.ts';
import { isUnreferencedExport, usesOfFunction, type Host } from './function-uses.ts';
import { mayLeaveUncaught, stepsOfFrameworks } from './functions.ts';
import { parametersAt, timingAt } from './hosts.ts';
import type { ErrorSource } from './model.ts';
import { repeatedWriteOn, type Link } from './repeated-writes.ts';

const UNKNOWN_CALLERS: Hazard = { unmet: 'known-callers' };

/** A function that leads to the call. Inside a `helper` that received it, the chain ends there: it goes on at the helper's one call. */
interface Caller {
  readonly unit: FileUnit;
  readonly id: ValueId;
  readonly helper?: FunctionFacts | undefined;
  /** Its call on this chain. A parameter has none. */
  readonly call?: CallEvent;
}

/** `contained`: the chain ends at a request or job handler, or at a function that nothing refers to. */
type Step = Caller | Hazard | 'contained';

/** The nearest hazard on any chain of callers. Undefined only if every chain is contained, and no job or retry on it repeats a write. */
export function callerHazardOf(program: Program, calls: readonly CallRef[], source: ErrorSource): Hazard | undefined {
  const starts = calls.flatMap((call) => stepsOfCall(program, call));
  const { match, visited, truncated } = search<Step>(starts, {
    order: 'breadth-first',
    maxNodes: limits.deadlines.errorPathSteps,
    key: (step) => (isCaller(step) ? `${step.unit.path} ${keyInFile(step)}` : step),
    next: (step) => (isCaller(step) ? stepsOfCaller(program, step) : []),
    matches: (step) => step !== 'contained' && !isCaller(step),
  });
  if (match !== undefined && match !== 'contained' && !isCaller(match)) return match;
  if (truncated || !visited.includes('contained')) return UNKNOWN_CALLERS;
  // A `catch` that survives a reset may throw on a `DOMException`, which has a numeric `code`, a read-only `message` and no `cause`.
  const registrations = visited.flatMap((step) => (isCaller(step) ? usesOfFunction(program, step.unit, step.id).registrations : []));
  const handler = source === 'signal' ? registrations.find((one) => mayLeaveUncaught(program, one))?.handler : undefined;
  if (handler !== undefined) return hazardAt('catching-framework', handler.unit, factsOf(handler)?.span);
  const links = visited.filter(isCaller).flatMap((callee) => linksAmong(stepsOfCaller(program, callee), callee));
  return repeatedWriteOn(program, [...linksAmong(starts), ...links]);
}

function linksAmong(steps: readonly Step[], callee?: Caller): readonly Link[] {
  return steps.filter(isCaller).flatMap(({ unit, id, call }) => (call === undefined ? [] : { unit, id, call, callee }));
}

function isCaller(step: Step): step is Caller {
  return step !== 'contained' && 'id' in step;
}

function keyInFile({ id, helper }: Caller): string {
  return `${id} ${helper?.id ?? ''}`;
}

function stepsOfCall(program: Program, ref: CallRef, helper?: FunctionFacts): readonly Step[] {
  const { unit, call } = ref;
  const fn = unit.function(call.function);
  if (enclosing(unit, call).some(({ region }) => region.kind === 'loop' && mayBeEndless(unit, region)))
    return [hazardAt('no-background-work', unit, call.span)];
  if (fn === undefined || fn.kind === 'field' || fn.kind === 'static-block' || mayBeStartUpRoot(functionOf(ref)))
    return [hazardAt('no-start-up', unit, call.span)];
  // A callee may have turned the error into a fallback value, on which the handler throws.
  const isUnguarded = isAwaited(call) && enclosingTries(unit, call).every((region) => region.catch === undefined);
  if (isUnguarded && stepsOfFrameworks(program, unit, fn.value).length > 0) return [hazardAt('catching-framework', unit, fn.span)];
  return fn === helper ? [] : [{ unit, id: fn.value, helper, call }];
}

/** A loop is taken to end if it iterates a collection, or tests a local variable that it changes, such as a counter or a cursor. */
function mayBeEndless(unit: FileUnit, { form, over, test }: LoopRegion): boolean {
  if (over !== undefined) return form === 'for-await';
  return !flowsFrom(unit, test, { edges: EXPRESSION, matches: ({ kind }) => kind === 'merge' || (form === 'do' && kind === 'awaited') })
    .found;
}

const stepsOfCaller = defineQuery(
  (program: Program, { unit, id, helper }: Caller): readonly Step[] => {
    const fn = functionLiteral(unit, id);
    const { calls, hosts, registrations, escapes } = usesOfFunction(program, unit, id);
    const recursion = [...calls, ...hosts].find((use) => fn !== undefined && use.unit === unit && contains(fn.span, use.call.span));
    const background = recursion ?? hosts.find((host) => timingAt(program, host) === 'later');
    if (background !== undefined) return [hazardAt('no-background-work', background.unit, background.call.span)];
    const possibleCalls = fn === undefined ? [] : possibleCallsOf(program, unit, fn);
    if (possibleCalls.length > limits.callgraph.callsPerName) return [UNKNOWN_CALLERS];
    const callers = [...calls, ...possibleCalls].flatMap((call) => stepsOfCall(program, call, helper));
    // A platform runs an exported handler once for each event, whatever its trigger.
    const ends = registrations.map(({ unit: file, entry: { by, call } }) =>
      by === 'request' || by === 'job' || !call ? 'contained' : hazardAt('no-background-work', file, call.span),
    );
    if (ends.length > 0) return [...ends, ...callers];
    if (escapes) return [UNKNOWN_CALLERS];
    if (fn === undefined || calls.length > 0 || hosts.length > 0)
      return [...callers, ...hosts.flatMap((host) => stepsOfHost(program, host, helper))];
    const isUnused = isFileLocal(unit, fn.id) || (possibleCalls.length === 0 && isUnreferencedExport(program, unit, fn));
    return [isUnused ? 'contained' : UNKNOWN_CALLERS];
  },
  { key: (_program, { unit }) => unit, variant: (_program, caller) => keyInFile(caller) },
);

function stepsOfHost(program: Program, host: Host, helper: FunctionFacts | undefined): readonly Step[] {
  const inside = parametersAt(program, host).map((parameter): Step => {
    return parameter === undefined ? UNKNOWN_CALLERS : { unit: parameter.fn.unit, id: parameter.id, helper: factsOf(parameter.fn) };
  });
  if (inside.length === 0 && timingAt(program, host) === 'unknown') return [UNKNOWN_CALLERS];
  return [...inside, ...stepsOfCall(program, host, helper)];
}

/** The unresolved method calls that have the name of a method, or of a function that leaves its file. */
export function possibleCallsOf(program: Program, unit: FileUnit, { id, name }: FunctionFacts): readonly CallRef[] {
  return name === undefined || isFileLocal(unit, id) ? [] : unresolvedCallsNamed(program, unit, name);
}

const unresolvedCallsNamed = defineQuery(
  (program: Program, seenFrom: FileUnit, name: string): readonly CallRef[] =>
    unitsCalling(program, seenFrom, name)
      .flatMap((unit) => (unit.index.callsNamed.get(name) ?? []).map((call) => ({ unit, call })))
      .filter((ref) => ref.unit.receiverId(ref.call) !== undefined && callees(program, ref).some(isUnresolved)),
  { key: programOrFile, variant: (_program, _unit, name) => name },
);

function isUnresolved(callee: Callee): boolean {
  return callee.is === 'unknown' || callee.is === 'parameter' || (callee.is === 'builtin' && callee.name.startsWith('.'));
}
