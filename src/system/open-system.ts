import { resultOf } from '../base/recording.ts';
import type { SystemData, SystemModel } from './model.ts';
import { servicesIn } from './shared-code.ts';

/** Adds the model's queries to its data, which may come from a cache. */
export function openSystem({ attribution, contexts, unusedAt, ...data }: SystemData): SystemModel {
  return {
    ...data,
    servicesAt: servicesIn(attribution),
    isUnused: ({ path, start }) => resultOf(unusedAt, path, start.offset),
    contextOf: ({ path, start, end }) => resultOf(contexts, path, start.offset, end.offset),
  };
}
