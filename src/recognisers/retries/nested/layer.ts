/** Defines a layer: one of the retries around a remote call. The attempts of nested layers multiply. */
import type { CallEvent, FileUnit, LoopRegion } from '../../../link/ir/index.ts';
import type { Location, RetryConstruct, RetryLayer } from '../../../link/program-facts.ts';
import type { Frame, FunctionValue, Ref } from '../../../link/values/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import type { Path } from '../conditions/path.ts';
import type { DelayTimes } from '../policy/delay.ts';

/** A retry that wraps project code: a loop, recursion, a helper call or a job policy. Costly facts are computed on demand. */
export interface CodeLayer {
  readonly unit: FileUnit;
  /** The calls that a loop or recursion retries. */
  readonly retriedCalls: readonly CallEvent[];
  /** The callbacks or job handlers that a helper or a queue retries. */
  readonly functions: readonly FunctionValue[];
  /** The call that receives those callbacks: `withRetry(…)`. */
  readonly call?: CallEvent | undefined;
  /** Where a project's helper repeats those callbacks. */
  readonly repeatsAt?: Location;
  /** The loop, if the layer is one. */
  readonly region?: LoopRegion;
  /** The paths from a failure to the next attempt, if the retry is hand-written. */
  readonly paths?: (Omit<Ref, 'id'> & { readonly failurePaths: readonly Path[] }) | undefined;
  /** Whether the layer retries the failures of this library operation. The default is true. */
  readonly retriesFailureOf?: (callee: Outgoing['callee']) => boolean;
  /** Whether the layer retries only some errors. */
  readonly filtersErrors?: () => boolean;
  /** Whether the process exits when the attempts run out. */
  readonly exitsProcess?: () => boolean;
  /** The layer as a finding shows it, or undefined if it does not multiply attempts. `frame` gives a count that a caller passes in. */
  readonly describe: (frame?: Frame) => RetryLayer | undefined;
  readonly delays: () => DelayTimes;
}

/** Adds the count, if it is known. A single attempt is not a layer. */
export function layerWithAttempts(attempts: RetryConstruct['attempts'], layer: Omit<RetryLayer, 'attempts'>): RetryLayer | undefined {
  if (attempts.kind === 'endless') return { ...layer, endless: true };
  if (attempts.kind === 'unknown' || attempts.count === undefined) return layer;
  return attempts.count >= 2 ? { ...layer, attempts: attempts.count } : undefined;
}

/** Identifies a layer by its source position. */
export function layerKey({ location: { path, start } }: Pick<RetryLayer, 'location'>): string {
  return `${path}:${String(start.offset)}`;
}
