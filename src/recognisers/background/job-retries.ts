/** Recognises a job that adds itself to its own queue when it fails. */
import { factsOf } from '../../link/callgraph/index.ts';
import { passedValue, sourcesOf } from '../../link/dataflow/index.ts';
import { MENTIONS_RETRY } from '../../link/heuristics/index.ts';
import { fieldIn, fieldsOf, type Program, type Ref } from '../../link/values/index.ts';
import { argumentsAt, functionsEntered, type ReachedEffect } from '../../models/side-effects/index.ts';
import { jobHandlers } from '../retries/index.ts';
import { functionsAbove, pausesIn, startOf, withHelpers, type FailureHandler } from './failure-handlers.ts';
import { byFailures, limitsInCode, type Policy } from './retry-policy.ts';

export function jobRetry(program: Program, { work }: FailureHandler, reached: ReachedEffect): Policy | undefined {
  const { ref, callee } = reached.effect;
  if (callee.library.category !== 'queue' || callee.name !== 'add') return undefined;
  const site = startOf(reached);
  const above = functionsAbove(program, site, 2);
  const handler = jobHandlers(program, { ref, callee }).find((fn) => above.some((other) => factsOf(other) === factsOf(fn)));
  if (handler === undefined) return undefined;
  // Bull's job name is optional.
  const given = argumentsAt(ref);
  const isNamed =
    given.length > 2 ||
    given.slice(0, 1).some((first) => program.evaluate(first).is === 'constant' || first.unit.identifier(first.id) === 'name');
  const [data, options] = given.slice(isNamed ? 1 : 0);
  const fields = options === undefined ? [] : fieldsOf(program, options);
  const [delay, jobId] = [fieldIn(fields, 'delay')?.ref, fieldIn(fields, 'jobId')?.ref];
  // With neither a delay nor a counter, it is more likely a follow-up job.
  const isCounted = data !== undefined && fieldsOf(program, data).some(({ key }) => MENTIONS_RETRY.test(key));
  if (delay === undefined && !isCounted) return undefined;
  const functions = withHelpers(program, [...above, ...functionsEntered(reached)]);
  const isImmediate = (options === undefined || fields.length > 0) && !pausesIn(program, [...reached.hops, ref]);
  return {
    site,
    work,
    stored: {
      in: 'job',
      neverRuns: jobId && isSameEachAttempt(jobId) ? 'the queue ignores a job that has the jobId of the running one' : undefined,
    },
    limits: limitsInCode(program, functions),
    isComplete: true,
    delay: delay === undefined ? () => (isImmediate ? 0 : undefined) : byFailures(program, delay),
    period: 0,
  };
}

/** `job.id` and `` `mail-${userId}` `` are, but `` `${job.id}-retry` `` and `` `${userId}-${attempt}` `` are not. */
function isSameEachAttempt(jobId: Ref): boolean {
  const { unit, id, frame } = passedValue(jobId);
  return sourcesOf(unit, id, { edges: ['template'] }).ids.every((part) => {
    const ref = passedValue({ unit, id: part, frame });
    const value = ref.unit.value(ref.id);
    if (value?.kind !== 'member') return value?.kind === 'constant' || (value?.kind === 'template' && part === id);
    const mayBeJobId = value.property === 'id' && ref.unit.value(value.object)?.kind === 'parameter';
    return !MENTIONS_RETRY.test(String(value.property)) && (part === id || !mayBeJobId);
  });
}
