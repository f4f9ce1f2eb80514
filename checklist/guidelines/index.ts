import { centraliseComplexity } from './centralise-complexity.ts';
import { communicationFails } from './communication-fails.ts';
import { coordinationIsExpensive } from './coordination-is-expensive.ts';
import { expectStale } from './expect-stale.ts';
import { failureIsInput } from './failure-is-input.ts';
import type { Guideline } from './item.ts';
import { noWallClock } from './no-wall-clock.ts';
import { remoteIsNotLocal } from './remote-is-not-local.ts';
import { retriesAreDesigned } from './retries-are-designed.ts';
import { safetyOverProgress } from './safety-over-progress.ts';
import { tradeOffsAreExplicit } from './trade-offs-are-explicit.ts';

/** The design-review checklist of Part 2.7. */
export const guidelines: readonly Guideline[] = [
  communicationFails,
  remoteIsNotLocal,
  retriesAreDesigned,
  noWallClock,
  expectStale,
  coordinationIsExpensive,
  safetyOverProgress,
  centraliseComplexity,
  failureIsInput,
  tradeOffsAreExplicit,
];
