/** The functions that a platform runs for a task or an event, with their retries: `onTaskDispatched(options, run)`. */
import { platformTriggers, type TriggerFacts } from '../../catalog/index.ts';
import { callsBehind } from '../../link/dataflow/index.ts';
import { locate, type FileUnit } from '../../link/ir/index.ts';
import { absent, optionAt, type Abstract, type CallRef, type Program } from '../../link/values/index.ts';
import { conventionCalls } from '../../models/entries/index.ts';
import { hostedConsumer } from './consumers.ts';
import type { WorkflowTask } from './workflow-tasks.ts';

type Retries = Pick<WorkflowTask, 'isRetried' | 'attempts'> & { readonly runsOnce: boolean };

export function triggeredTasksIn(program: Program, unit: FileUnit): readonly WorkflowTask[] {
  return conventionCalls(program, unit).flatMap(({ convention, by, what, call, span, handlers }): readonly WorkflowTask[] => {
    const facts = platformTriggers.find((one) => one.convention === convention.id && one.registers.test(what));
    if (by !== 'message' || call === undefined || facts === undefined) return [];
    const registration = { unit, call };
    const { runsOnce, ...retries } = retriesOf(optionOf(program, registration, facts), facts);
    const consume = { topic: [], ack: 'on-return', redelivery: runsOnce ? 'none' : 'configured', deadLetter: 'unsupported' } as const;
    const consumer = hostedConsumer({ name: convention.title, consume }, what, locate(unit, call.calleeSpan), handlers.at(-1));
    return [{ ...consumer, ...retries, registration, span, hasRetrySite: false, isTriggered: true }];
  });
}

/** Any call of the chain may take the options: `runWith(options).firestore.document(path).onWrite(run)`. */
function optionOf(program: Program, { unit, call }: CallRef, { options }: TriggerFacts): Abstract {
  const chain = [call, ...callsBehind(unit, [call.callee], { edges: ['member', 'callee'] })];
  const values = chain
    .flatMap(({ arguments: [first] }) => (first === undefined || unit.value(first.value)?.kind === 'template' ? [] : [first.value]))
    .map((id) => program.evaluate({ unit, id }))
    .filter(({ is }) => is !== 'constant' && is !== 'function')
    .flatMap((given) => options.map((path) => optionAt(program, given, path)));
  return values.find(({ is }) => is === 'constant' || is === 'object') ?? values.find(({ is }) => is !== 'undefined') ?? absent;
}

function retriesOf(option: Abstract, { attemptsByDefault, atLeastOnce }: TriggerFacts): Retries {
  const value = option.is === 'undefined' ? attemptsByDefault : option.is === 'constant' ? option.value : undefined;
  if (atLeastOnce && (value === 1 || value === false)) return { runsOnce: false, isRetried: false };
  if (typeof value === 'number' && value > 0) {
    return { runsOnce: value === 1, isRetried: value > 1, attempts: { count: value, isDefault: option.is === 'undefined' } };
  }
  return { runsOnce: value === false, isRetried: value === true || option.is === 'object' };
}
