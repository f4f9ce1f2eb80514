/** Recognises a job handler that adds its failed job to the same queue: `catch { await queue.add(job.name, job.data, { delay }); }`. */
import { flowsFrom, sourcesOf } from '../../../link/dataflow/index.ts';
import { ATTEMPT_MENTION } from '../../../link/heuristics/index.ts';
import { callsNamed, functionBody, literalProperties, nodesIn } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { calleeOf, calleeText, type Program } from '../../../link/values/index.ts';
import { jobHandlers } from '../effects/job-handlers.ts';
import type { DelayAndJitter } from '../policy/delay.ts';
import { describeRequeue } from './describe-requeue.ts';
import { isInCatchWithoutDelay } from './republished.ts';

export function reEnqueueRetries(program: Program, unit: FileUnit): readonly RetryConstruct[] {
  return callsNamed(unit, ['add'])
    .filter((call) => isInCatchWithoutDelay(program, unit, call))
    .flatMap((call): readonly RetryConstruct[] => {
      const dataIndex = call.arguments.findIndex(({ value }) => isJobData(unit, call, value));
      if (dataIndex === -1 || isAnotherJob(unit, call) || !isInHandlerOfQueue(program, unit, call)) return [];
      return [
        {
          ...describeRequeue(unit, call),
          attempts: alwaysEnqueuesSameData(unit, call)
            ? { kind: 'endless' }
            : { kind: 'unknown', reason: 'the job may carry its attempt count' },
          // The job's options follow its data.
          ...delayOfJob(program, unit, call.arguments[dataIndex + 1]?.value),
          retries: 'unknown',
        },
      ];
    });
}

/** Matches `job.data` and `{ ...job.data, attempt }`. */
function isJobData(unit: FileUnit, call: CallEvent, id: ValueId): boolean {
  const job = unit.function(call.function)?.parameters[0]?.value;
  return flowsFrom(unit, id, {
    edges: ['spread'],
    matches: (value) => value.kind === 'member' && value.property === 'data' && value.object === job,
  }).found;
}

/** `queue.add('cleanup', job.data)` adds a different job if the handler dispatches on `job.name`. */
function isAnotherJob(unit: FileUnit, call: CallEvent): boolean {
  const job = unit.function(call.function)?.parameters[0]?.value;
  const isName = (value: Value | undefined): boolean => value?.kind === 'member' && value.property === 'name' && value.object === job;
  return !isName(unit.argument(call, 0)) && unit.facts.values.some(isName);
}

function isInHandlerOfQueue(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const callee = calleeOf(program, { unit, call });
  return (
    callee.is === 'operation' &&
    callee.library.category === 'queue' &&
    jobHandlers(program, { callee, ref: { unit, call } }).some((fn) => fn.unit === unit && fn.function === call.function)
  );
}

/** The handler has no branch and passes the data on unchanged, so no counter can end the retries. */
function alwaysEnqueuesSameData(unit: FileUnit, call: CallEvent): boolean {
  const changesData = call.arguments.some(({ value }) => unit.value(value)?.kind === 'object' && isJobData(unit, call, value));
  return !changesData && !nodesIn(functionBody(unit, call.function)).some(({ kind }) => kind === 'branch' || kind === 'switch');
}

const UNRESOLVED = { kind: 'unknown', reason: 'the delay of the new job could not be resolved' } as const;

function delayOfJob(program: Program, unit: FileUnit, options: ValueId | undefined): DelayAndJitter {
  const delay = options === undefined ? undefined : program.property(program.evaluate({ unit, id: options }), 'delay');
  if (delay === undefined || delay.is === 'undefined') return { delay: { kind: 'none' }, jitter: { kind: 'no' } };
  if (delay.is === 'constant' && typeof delay.value === 'number')
    return { delay: { kind: 'constant', ms: delay.value }, jitter: { kind: 'no' } };
  const growsWithoutJitter = literalProperties(unit, options).some(({ key, value }) => key === 'delay' && isArithmetic(unit, value));
  return growsWithoutJitter
    ? { delay: { kind: 'growing', shape: 'other' }, jitter: { kind: 'no' } }
    : { delay: UNRESOLVED, jitter: UNRESOLVED };
}

/** `1000 * 2 ** job.data.attempt`: nothing in it can be random. */
function isArithmetic(unit: FileUnit, id: ValueId): boolean {
  return sourcesOf(unit, id, { edges: ['binary', 'argument'] }).values.every((value) => {
    const call = value.kind === 'result' ? unit.call(value.call) : undefined;
    if (call !== undefined) return /^Math\.(pow|min|max)$/.test(calleeText(unit, call));
    if (value.kind === 'member') return ATTEMPT_MENTION.test(String(value.property));
    return value.kind === 'binary' || value.kind === 'constant';
  });
}
