/** Derives the timeout options of an ORM from the entry of the driver to which it passes them. */
import type { DeadlineFacts, DeadlineOption, Evidence } from '../schema.ts';

/**
 * The client options of a driver, under the path `prefix`. `passedOn` shows that they reach it.
 * pg's `options` is left out, because other dialects have an object of that name.
 */
export function driverOptions(
  { options }: Pick<DeadlineFacts, 'options'>,
  prefix: string,
  passedOn: readonly Evidence[] = [],
): readonly DeadlineOption[] {
  return options
    .filter(({ at, path }) => at !== 'call' && path !== 'options')
    .map((option) => ({
      ...option,
      at: 'client',
      path: prefix + option.path,
      ...(option.requires && { requires: { ...option.requires, path: prefix + option.requires.path } }),
      evidence: [...option.evidence, ...passedOn],
    }));
}
