/** Does a predicate or an abort signal end a library retry that has no attempt limit? */
import { versionSatisfies } from '../../../link/bind/index.ts';
import { factsOf } from '../../../link/callgraph/index.ts';
import { atomsOf, nodesIn, type Block, type ValueId } from '../../../link/ir/index.ts';
import { installedName, optionAt, returnsOf, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { signalOutcome } from '../../deadlines/index.ts';
import { boundOf, type Bound } from '../iterations/bound.ts';
import { configuredAttempts } from './attempt-limit.ts';
import { equalsConstant, hasOption, unsplitOptionValues, type AttemptLimit, type RetryConfig } from './config.ts';
import { callbackIteration } from './delay-functions.ts';
import type { FoundRetry } from './describe.ts';

/** The configured limit or, if there is none, the bound in a predicate such as `retry: () => !this.closed`. */
export function attemptsWithPredicate(config: RetryConfig): AttemptLimit {
  const attempts = configuredAttempts(config);
  if (attempts.kind !== 'endless') return attempts;
  const { program, options, facts } = config;
  const predicates = unsplitOptionValues(program, options, facts.predicate);
  const bound = firstIfAllBounded(predicates.map((value) => (value.is === 'function' ? boundOfRetryPredicate(program, value) : undefined)));
  if (bound === undefined) return attempts;
  if (bound.by === 'unknown') return { kind: 'unknown', reason: bound.reason };
  return { kind: 'finite', by: bound.by === 'shutdown' ? 'signal' : bound.by };
}

/** A predicate is bounded if it returns true only under a condition that cannot hold forever. */
function boundOfRetryPredicate(program: Program, predicate: FunctionValue): Bound | undefined {
  const { unit, frame } = predicate;
  const facts = factsOf(predicate);
  if (facts === undefined) return undefined;
  // Every library passes the error as the first argument.
  const iteration = callbackIteration(predicate, { firstCounter: 1 });
  const boundWhile = (condition: ValueId, truth: boolean): Bound | undefined =>
    atomsOf(unit.facts, condition, truth)
      .map((atom) => boundOf(program, { unit, id: atom.value, frame }, atom.truth, iteration))
      .find((bound) => bound !== undefined);
  const isFalse = (id: ValueId | undefined): boolean => id !== undefined && equalsConstant(program.evaluate({ unit, id, frame }), false);
  const returnsFalse = (arm: Block): boolean => nodesIn(arm).some((node) => node.kind === 'return' && isFalse(node.value));

  // `if (this.closed) return false;`
  for (const branch of facts.body.filter((node) => node.kind === 'branch')) {
    const stoppingArm = [branch.then, branch.else].find(returnsFalse);
    const truthToContinue = stoppingArm === branch.else;
    const bound = stoppingArm && boundWhile(branch.test, truthToContinue);
    if (bound !== undefined) return bound;
  }
  // `return attempt < 5;`
  const conditions = returnsOf(program, facts)
    .flatMap(({ value }) => value ?? [])
    .filter((id) => !isFalse(id));
  return firstIfAllBounded(conditions.map((condition) => boundWhile(condition, true)));
}

function firstIfAllBounded(bounds: readonly (Bound | undefined)[]): Bound | undefined {
  return bounds.includes(undefined) ? undefined : bounds[0];
}

/** Reads `{ forever: true, signal: AbortSignal.timeout(ms) }`. Undefined if there is no signal, or if no timer aborts it. */
export function limitFromSignal({ unit, library, config }: FoundRetry): AttemptLimit | undefined {
  const {
    program,
    options,
    facts: { signal },
  } = config;
  if (signal === undefined || !hasOption(config, signal.path)) return undefined;
  const version = program.binder.packageVersion(unit.path, installedName(library) ?? library.id);
  if (signal.since !== undefined && versionSatisfies(version, `>=${signal.since}`) === 'no') return undefined;
  // The signal covers the whole call. The outcome 'set' means that it has a timeout.
  const { kind } = signalOutcome(program, optionAt(program, options, signal.path), 'call');
  if (kind === 'set') return { kind: 'finite', by: 'time' };
  return kind === 'parameter' || kind === 'unknown' ? { kind: 'unknown', reason: 'its signal may have a timeout' } : undefined;
}
