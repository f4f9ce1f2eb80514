/** What is lost if a write fails. */
import { CACHE_MENTION } from '../../link/heuristics/index.ts';
import type { Program } from '../../link/values/index.ts';
import { writesOnlyLastUse } from '../errors/index.ts';
import type { Stakes } from './row.ts';
import { stakesOf } from './stakes.ts';
import type { Step } from './steps.ts';

/** Unlike in `stakesOf`, a cache table or a time of last use is incidental. */
export function stakesOfWrite(program: Program, step: Step): Stakes {
  if (writesOnlyLastUse(step.effect.ref) || CACHE_MENTION.test(step.effect.resource.table ?? '')) return 'incidental';
  return stakesOf(program, step);
}

export const isQueued = ({ effect }: Step): boolean => ['queue', 'broker'].includes(effect.callee.library.category);
