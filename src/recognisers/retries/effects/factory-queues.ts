/** Earlier releases tied a queue's attempts to the handlers of every queue from its factory. Hotspots keep the identity that this gave them. */
import type { FileUnit } from '../../../link/ir/index.ts';
import type { RepeatedEffect, RetryConstruct } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { effectsOfFunction, mergeEffects } from './effects.ts';
import { handlersByFactory } from './job-handlers.ts';

/** A retry does not record its queue, so its factory is the first whose handlers make all of its writes. */
export function factoryFacts(program: Program, unit: FileUnit, retry: RetryConstruct): Pick<RetryConstruct, 'runsOfFactory'> {
  const { form, library, stored, runs } = retry;
  if (form !== 'queue' || library === undefined || stored !== undefined) return {};
  const writes = runs.filter(isWrite);
  const runsOfFactory = handlersByFactory(program, unit, library.id)
    .map((handlers) => mergeEffects(handlers.map((fn) => effectsOfFunction(program, fn, { name: undefined }))).runs.filter(isWrite))
    .find((all) => all.length > 0 && writes.every((write) => all.some((other) => isSameCall(write, other))));
  return runsOfFactory === undefined ? {} : { runsOfFactory };
}

const isWrite = ({ effect }: RepeatedEffect): boolean => effect === 'write';

export function isSameCall({ location: a }: RepeatedEffect, { location: b }: RepeatedEffect): boolean {
  return a.path === b.path && a.start.offset === b.start.offset;
}
