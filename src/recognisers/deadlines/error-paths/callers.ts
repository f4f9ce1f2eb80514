/** Whether a failure of a call stays within one request or job. Only the callers decide that, whatever catches the error. */
import type { Precondition } from '../../../catalog/schema.ts';
import type { FunctionFacts, LoopRegion, ValueId } from '../../../extract/file-facts.ts';
import { factsOf, functionOf, unitsCalling } from '../../../link/callgraph/callers.ts';
import { isFileLocal } from '../../../link/callgraph/file-local.ts';
import { flowsFrom, search } from '../../../link/dataflow/index.ts';
import { enclosing, enclosingTries } from '../../../link/ir/enclosing.ts';
import { functionLiteral } from '../../../link/ir/literals.ts';
import { EXPRESSION } from '../../../link/ir/operands.ts';
import { contains } from '../../../link/ir/span.ts';
import type { FileUnit } from '../../../link/ir/unit.ts';
import { limits } from '../../../link/query/limits.ts';
import { defineQuery, programOrFile } from '../../../link/query/query.ts';
import type { CallRef } from '../../../link/values/abstract.ts';
import { callees, type Callee } from '../../../link/values/callee.ts';
import type { Program } from '../../../link/values/program.ts';
import { receiverOf } from '../../../link/values/words.ts';
import { mayBeStartUpRoot } from '../../../models/start-up/index.ts';
import { isUnreferencedExport, usesOfFunction, type Host } from './function-uses.ts';
import { mayLeaveUncaught, stepsOfFrameworks } from './functions.ts';
import { parametersAt, timingAt } from './hosts.ts';
import type { ErrorSource } from './model.ts';

type CallerHazard = Extract<Precondition, 'no-start-up' | 'no-background-work' | 'known-callers' | 'catching-framework'>;

/** A function that leads to the call. Inside a `helper` that received it, the chain ends there: it goes on at the helper's one call. */
interface Caller {
  readonly unit: FileUnit;
  readonly id: ValueId;
  readonly helper?: FunctionFacts | undefined;
}

/** `contained`: the chain ends at a request or job handler, or at a function that nothing refers to. */
type Step = Caller | CallerHazard | 'contained';

/** The nearest hazard on any chain of callers. Undefined only if every chain is contained. */
export function callerHazardOf(program: Program, calls: readonly CallRef[], source: ErrorSource): CallerHazard | undefined {
  const { match, visited, truncated } = search<Step>(
    calls.flatMap((call) => stepsOfCall(program, call)),
    {
      order: 'breadth-first',
      maxNodes: limits.deadlines.errorPathSteps,
      key: (step) => (typeof step === 'string' ? step : `${step.unit.path} ${keyInFile(step)}`),
      next: (step) => (typeof step === 'string' ? [] : stepsOfCaller(program, step)),
      matches: (step) => typeof step === 'string' && step !== 'contained',
    },
  );
  if (typeof match === 'string' && match !== 'contained') return match;
  if (truncated || !visited.includes('contained')) return 'known-callers';
  // A `catch` that survives a reset may throw on a `DOMException`, which has a numeric `code`, a read-only `message` and no `cause`.
  const registrations = visited.flatMap((step) =>
    typeof step === 'string' ? [] : usesOfFunction(program, step.unit, step.id).registrations,
  );
  return source === 'signal' && registrations.some((one) => mayLeaveUncaught(program, one)) ? 'catching-framework' : undefined;
}

function keyInFile({ id, helper }: Caller): string {
  return `${id} ${helper?.id ?? ''}`;
}

function stepsOfCall(program: Program, ref: CallRef, helper?: FunctionFacts): readonly Step[] {
  const { unit, call } = ref;
  const fn = unit.facts.functions[call.function];
  if (enclosing(unit, call).some(({ region }) => region.kind === 'loop' && mayBeEndless(unit, region))) return ['no-background-work'];
  if (fn === undefined || fn.kind === 'field' || fn.kind === 'static-block' || mayBeStartUpRoot(functionOf(ref))) return ['no-start-up'];
  // A callee may have turned the error into a fallback value, on which the handler throws.
  const isUnguarded = call.used === 'awaited' && enclosingTries(unit, call).every((region) => region.catch === undefined);
  if (isUnguarded && stepsOfFrameworks(program, unit, fn.value).length > 0) return ['catching-framework'];
  return fn === helper ? [] : [{ unit, id: fn.value, helper }];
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
    const isRecursive = [...calls, ...hosts].some((use) => fn !== undefined && use.unit === unit && contains(fn.span, use.call.span));
    if (isRecursive || hosts.some((host) => timingAt(program, host) === 'later')) return ['no-background-work'];
    const possibleCalls = fn === undefined ? [] : possibleCallsOf(program, unit, fn);
    if (possibleCalls.length > limits.callgraph.callsPerName) return ['known-callers'];
    const callers = [...calls, ...possibleCalls].flatMap((call) => stepsOfCall(program, call, helper));
    // A platform runs an exported handler once for each event, whatever its trigger.
    const ends = registrations.map(({ entry: { by, call } }) =>
      by === 'request' || by === 'job' || !call ? 'contained' : 'no-background-work',
    );
    if (ends.length > 0) return [...ends, ...callers];
    if (escapes) return ['known-callers'];
    if (fn === undefined || calls.length > 0 || hosts.length > 0)
      return [...callers, ...hosts.flatMap((host) => stepsOfHost(program, host, helper))];
    const isUnused = isFileLocal(unit, fn.id) || (possibleCalls.length === 0 && isUnreferencedExport(program, unit, fn));
    return [isUnused ? 'contained' : 'known-callers'];
  },
  { key: (_program, { unit }) => unit, variant: (_program, caller) => keyInFile(caller) },
);

function stepsOfHost(program: Program, host: Host, helper: FunctionFacts | undefined): readonly Step[] {
  const inside = parametersAt(program, host).map((parameter): Step => {
    return parameter === undefined ? 'known-callers' : { unit: parameter.fn.unit, id: parameter.id, helper: factsOf(parameter.fn) };
  });
  if (inside.length === 0 && timingAt(program, host) === 'unknown') return ['known-callers'];
  return [...inside, ...stepsOfCall(program, host, helper)];
}

/** The unresolved method calls that have the name of a method, or of a function that leaves its file. */
function possibleCallsOf(program: Program, unit: FileUnit, { id, name }: FunctionFacts): readonly CallRef[] {
  return name === undefined || isFileLocal(unit, id) ? [] : unresolvedCallsNamed(program, unit, name);
}

const unresolvedCallsNamed = defineQuery(
  (program: Program, seenFrom: FileUnit, name: string): readonly CallRef[] =>
    unitsCalling(program, seenFrom, name)
      .flatMap((unit) => (unit.index.callsNamed.get(name) ?? []).map((call) => ({ unit, call })))
      .filter((ref) => receiverOf(ref.unit, ref.call) !== undefined && callees(program, ref).some(isUnresolved)),
  { key: programOrFile, variant: (_program, _unit, name) => name },
);

function isUnresolved(callee: Callee): boolean {
  return callee.is === 'unknown' || callee.is === 'parameter' || (callee.is === 'builtin' && callee.name.startsWith('.'));
}
