/** A pop from Redis acknowledges a job on delivery: during its work, only the process has it. */
import { spreadFrom, usesAt } from '../../link/dataflow/index.ts';
import { POP_COMMAND, QUEUED_WORK, READS_ELEMENTS, REMOVES_ELEMENT } from '../../link/heuristics/index.ts';
import { argumentId, callsNamed, functionName, isInCatch, locate, type FileUnit } from '../../link/ir/index.ts';
import type { Acknowledgement } from '../../link/program-facts.ts';
import { withLimitsAttributedTo } from '../../link/query/index.ts';
import { calleeOf, calleeText, libraryCallees, type CallRef, type Program } from '../../link/values/index.ts';
import { keyText } from '../../models/side-effects/index.ts';
import { outgoingOfCall } from '../../models/summaries/index.ts';
import { hasSideEffect, mayBeUnresolvedWork, precedes } from './handler-work.ts';
import { noteOn } from './timing.ts';

export function poppedJobsIn(program: Program, unit: FileUnit): readonly Acknowledgement[] {
  const names = [...unit.index.callsNamed.keys()].filter((name) => POP_COMMAND.test(name) || REMOVES_ELEMENT.test(name));
  return callsNamed(unit, names).flatMap((call): Acknowledgement[] => {
    if (!popsJob(program, { unit, call })) return [];
    const work = withLimitsAttributedTo(unit, call.span, () => workAfter(program, { unit, call }));
    if (work === undefined) return [];
    const reason = `${calleeText(unit, call)} removes a job from Redis before ${calleeText(work.unit, work.call)} runs`;
    return [
      { location: locate(unit, call.span), broker: 'Redis', timing: { kind: 'unknown', reason, suspected: true }, related: [noteOn(work)] },
    ];
  });
}

/** Only a consumer blocks. Any other pop may take a value from a pool. */
function popsJob(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const command = libraryCallees(program, ref).find(({ library }) => library.category === 'cache');
  const id = argumentId(call, 0);
  if (command === undefined || id === undefined) return false;
  return command.name.startsWith('b') || QUEUED_WORK.test(`${keyText(program, { unit, id }).words} ${functionName(unit, call.function)}`);
}

/** `LREM` and `ZREM` are given the job. They are a pop if a read of the queue and none of the work precedes them. */
function workAfter(program: Program, { unit, call }: CallRef): CallRef | undefined {
  if (!REMOVES_ELEMENT.test(unit.callName(call))) return workOnResult(program, { unit, call })[0];
  const job = argumentId(call, -1);
  const names = [...unit.index.callsNamed.keys()].filter((name) => READS_ELEMENTS.test(name));
  const read = callsNamed(unit, names).find(
    (other) => other.function === call.function && spreadFrom(program, [{ unit, id: other.result }]).has(unit, job),
  );
  const work =
    read === undefined
      ? []
      : workOnResult(program, { unit, call: read }).filter((ref) => ref.unit === unit && ref.call.function === call.function);
  return work.some((ref) => precedes(unit, ref.call, call)) ? undefined : work.find((ref) => precedes(unit, call, ref.call));
}

/** The calls that are given the job, also by a caller. Moving it within Redis is not its work. */
function workOnResult(program: Program, { unit, call }: CallRef): readonly CallRef[] {
  return spreadFrom(program, [{ unit, id: call.result }])
    .values.flatMap((at) => usesAt(at).flatMap((use) => (use.as === 'argument' ? [{ unit: at.unit, call: use.call }] : [])))
    .filter((ref) => {
      if (isInCatch(ref.unit, ref.call)) return false;
      const outgoing = outgoingOfCall(program, ref, 'any');
      if (outgoing.length === 0) return calleeOf(program, ref).is !== 'function' && mayBeUnresolvedWork(program, ref);
      return outgoing.some((one) => one.callee.library.category !== 'cache' && hasSideEffect(program, one));
    });
}
