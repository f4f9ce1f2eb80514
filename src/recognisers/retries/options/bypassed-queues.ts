/** Do a queue's default job options apply to any job? They are kept in the queue object, and a flow producer does not read them. */
import { operationsPerClient, unitsInScope, type OperationCallee } from '../../../link/callgraph/index.ts';
import { spreadFrom, usesAt } from '../../../link/dataflow/index.ts';
import type { FileUnit, Use } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { memberOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { injectedQueueNames, isNeverInjected } from '../effects/registered-queues.ts';
import type { OptionSite } from './site.ts';

/** A flow producer adds jobs, and none is added through this queue object. Without a flow producer, an unseen caller may add them. */
export function isBypassedQueue(program: Program, { ref, callee: { library, operation }, facts }: OptionSite): boolean {
  if (facts.attempts.leftToOthers !== true || operation.is !== 'client' || operation.registers === true) return false;
  const producers = jobProducers(program, ref.unit).filter(({ callee }) => callee.library === library);
  const flows = producers.filter(({ callee }) => callee.on !== undefined && callee.on.kind !== operation.returns);
  // A second argument can give the flow the same defaults.
  if (flows.length === 0 || flows.some(({ call }) => call.arguments.length > 1)) return false;
  const mayUseQueue = ({ callee: { on } }: Producer): boolean => on?.creation === undefined || on.creation.call === ref.call;
  if (producers.some((producer) => !flows.includes(producer) && mayUseQueue(producer))) return false;

  // The queue can also reach a call that is unresolved, as in `queues[name].add(…)`.
  const mayAddJob = (use: Use): boolean =>
    use.as === 'object' && typeof use.property === 'string' && addsJob(memberOf(library, operation.returns, use.property));
  const { values, truncated } = spreadFrom(program, [{ unit: ref.unit, id: ref.call.result }]);
  return !truncated && !values.flatMap(usesAt).some(mayAddJob);
}

/** A NestJS application registers the queue, but no job is added through it. Its producer is elsewhere, and has its own options. */
export function isOnlyConsumed(program: Program, { ref, callee: { operation }, facts }: OptionSite): boolean {
  if (facts.attempts.leftToOthers !== true || operation.is !== 'client' || operation.registers !== true) return false;
  const hasKnownQueue = (job: Producer): boolean =>
    job.callee.library.retries?.[operation.retry ?? ''] !== facts ||
    job.callee.on?.creation !== undefined ||
    injectedQueueNames(program, job).length > 0;
  return isNeverInjected(program, ref) && jobProducers(program, ref.unit).every(hasKnownQueue);
}

function addsJob(member: ReturnType<typeof memberOf>): boolean {
  return [member ?? []].flat().some((one) => 'delivers' in one && one.delivers === 'job');
}

interface Producer extends CallRef {
  readonly callee: OperationCallee<'remote-call'>;
}

/** The calls that add a job to a queue. */
const jobProducers = defineQuery(
  (program: Program, from: FileUnit): readonly Producer[] =>
    unitsInScope(program, from).flatMap((unit) =>
      operationsPerClient(program, unit, 'remote-call').flatMap(({ call, callee }) =>
        callee.operation.delivers === 'job' ? { unit, call, callee } : [],
      ),
    ),
  { key: programOrFile },
);
