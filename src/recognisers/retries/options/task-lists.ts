/** Matches `addJob('mail', data, options)` to the task in `run({ taskList: { mail } })`. Such a library has no queue object. */
import { operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { argument, optionsArgument, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { functionsByPath } from '../../../models/entries/index.ts';
import { stringConstant } from '../effects/call-inputs.ts';
import type { RegisteredHandler } from '../effects/job-handlers.ts';
import { retryFactsNamed, type OptionSite } from './site.ts';

/** The calls that add a job for a listed task. Their retries are built in, so `optionSites` leaves them out. */
export const taskListSites = defineQuery(
  (program: Program, from: FileUnit): readonly { readonly site: OptionSite; readonly handled: readonly RegisteredHandler[] }[] => {
    const units = unitsInScope(program, from);
    const tasks = units.flatMap((unit) => tasksIn(program, unit));
    if (tasks.length === 0) return [];
    return units.flatMap((unit) =>
      operationsIn(program, unit, 'remote-call').flatMap(({ call, callee }) => {
        const ref = { unit, call };
        const facts = retryFactsNamed(callee.library, callee.operation.retry);
        if (facts?.form !== 'redelivery' || facts.asked !== 'implicit') return [];
        // A function that is called without a client takes the connection's options first.
        const name = stringConstant(argument(program, ref, 0)) ?? stringConstant(argument(program, ref, 1));
        const handled = tasks
          .filter((task) => task.library === callee.library.id && task.name === name)
          .flatMap(({ fns }) => fns.map((fn) => ({ fn })));
        const options = optionsArgument(program, ref, callee.operation.options ?? 'any');
        return [{ site: { ref, callee, facts, options, explicit: false }, handled }];
      }),
    );
  },
  { key: programOrFile },
);

interface Task {
  readonly library: string;
  readonly name: string;
  readonly fns: readonly FunctionValue[];
}

function tasksIn(program: Program, unit: FileUnit): readonly Task[] {
  return operationsIn(program, unit, 'handler')
    .filter(({ callee }) => callee.operation.entry === 'job')
    .flatMap(({ call, callee: { library, operation } }) =>
      functionsByPath(program, { unit, call }, operation).map(([name, fns]) => ({ library: library.id, name, fns })),
    );
}
