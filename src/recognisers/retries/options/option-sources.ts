/** Where do the options of a request come from: its call, its client, and the clients that this one derives from? */
import { search } from '../../../link/dataflow/index.ts';
import { creationOptions, libraryCalleeOf, optionsIncludingUnresolved, refKeys } from '../../../link/values/index.ts';
import type { CallRef, LibraryValue, OperationCallee, Program } from '../../../link/values/index.ts';
import type { OptionSource } from './retry-switch.ts';

/** The options of the call and then those of its clients, in order of precedence. */
export function optionSources(program: Program, ref: CallRef, { operation, on }: OperationCallee): readonly OptionSource[] {
  const sources: OptionSource[] = [{ ref, options: optionsIncludingUnresolved(program, ref, operation.options ?? []) }];
  for (const { creation } of clientLineage(program, on)) {
    if (creation !== undefined) sources.push({ ref: creation, options: creationOptions(program, creation) });
  }
  return sources;
}

/** The client, followed by the clients that it derives from, as with `base.extend(options)`. */
export function clientLineage(program: Program, client: LibraryValue | undefined): readonly LibraryValue[] {
  const keyOf = refKeys();
  return search(client === undefined ? [] : [client], {
    key: (current) => (current.creation === undefined ? current : keyOf({ ...current.creation, id: current.creation.call.result })),
    next: (current) => [clientFactoryOf(program, current)?.on ?? current.from].filter((parent) => parent !== undefined),
  }).visited;
}

export function clientFactoryOf(program: Program, { creation }: LibraryValue): OperationCallee | undefined {
  return creation && libraryCalleeOf(program, creation);
}
