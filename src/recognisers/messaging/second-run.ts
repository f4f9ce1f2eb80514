/** What a handler writes again if it runs twice, and what keeps it from doing so. */
import { factsOf } from '../../link/callgraph/index.ts';
import { locate } from '../../link/ir/index.ts';
import type { Location, RepeatedWrite } from '../../link/program-facts.ts';
import type { FunctionValue, Program } from '../../link/values/index.ts';
import {
  bestDuplicateCheck,
  describeWrite,
  enclosingFunctionAsAttempt,
  functionNames,
  functionsEntered,
  handlerAsAttempt,
  harmOfRepeating,
  keyIsOnlyPayloadId,
  repeatedWriteOf,
  shortName,
  sideEffectOf,
  sideEffectsOfFunction,
  withPipelined,
} from '../../models/side-effects/index.ts';
import type { DuplicateCheck, RepeatHarm, SideEffect } from '../../models/side-effects/index.ts';
import { outgoingOfFunction } from '../../models/summaries/index.ts';

export interface SecondRun {
  /** The writes that have a second effect, each in words and with a check before it that is not proved to stop it. */
  readonly duplicates: readonly { readonly repeats: RepeatedWrite; readonly write: string; readonly guard?: RunGuard | undefined }[];
  /** What protects the other writes. */
  readonly guards: readonly RunGuard[];
  /** The calls for which the effect of a second run is unknown. */
  readonly undecided: readonly { readonly call: string; readonly location: Location }[];
  readonly isComplete: boolean;
}

export interface RunGuard {
  readonly kind: Exclude<DuplicateCheck, 'none'> | 'idempotency-key' | 'unique-key' | 'version';
  readonly location: Location;
  /** The write behind a check that stops a second run. */
  readonly protects?: RepeatedWrite;
}

/** A redelivery reads again, so a version check does not stop it. */
const DUPLICATING: ReadonlySet<RepeatHarm['outcome']> = new Set(['write', 'retargeted', 'recomputed', 'versioned']);

/** `workflow` is the function around a step, which runs again with it. */
export function secondRunOf(program: Program, handler: FunctionValue, workflow = handler): SecondRun {
  const work = withPipelined(sideEffectsOfFunction(program, handler));
  const duplicates: SecondRun['duplicates'][number][] = [];
  const guards: RunGuard[] = [];
  const undecided: SecondRun['undecided'][number][] = [];
  for (const reached of work.effects) {
    const { effect } = reached;
    const attempt = handlerAsAttempt(handler, [workflow, ...functionsEntered(reached)]);
    // An anonymous handler is not described by the function that makes it, such as `getProcessor`.
    const names = functionNames(reached).slice(0, factsOf(handler)?.name === undefined ? -1 : undefined);
    const { outcome } = harmOfRepeating(program, effect, attempt, names);
    const isUnproved = outcome === 'keyed' && keyIsOnlyPayloadId(program, effect.ref, effect.callee, attempt);
    if (DUPLICATING.has(outcome)) {
      const best = bestDuplicateCheck(program, reached, work, attempt);
      const guard = best && { kind: best.check, location: locationOf(best.by.effect) };
      if (guard?.kind === 'stops') guards.push({ ...guard, protects: repeatedWriteOf(program, reached) });
      else duplicates.push({ repeats: repeatedWriteOf(program, reached), write: describeWrite(reached), guard });
    } else if (outcome === 'keyed' && !isUnproved) guards.push({ kind: 'idempotency-key', location: locationOf(effect) });
    else if (effect.guard === 'unique-key' || effect.guard === 'version') guards.push({ kind: effect.guard, location: locationOf(effect) });
    else if (outcome === 'unknown' || isUnproved) undecided.push({ call: shortName(effect), location: locationOf(effect) });
  }
  // In a large handler the search with arguments ends early. The call-graph summary reaches further.
  for (const { ref, callee } of work.complete ? [] : outgoingOfFunction(program, handler, 'any')) {
    if (work.effects.some(({ effect }) => effect.ref.call === ref.call)) continue;
    const reached = { effect: sideEffectOf(program, ref, callee), hops: [] };
    const { outcome } = harmOfRepeating(program, reached.effect, enclosingFunctionAsAttempt(ref), functionNames(reached));
    if (DUPLICATING.has(outcome)) duplicates.push({ repeats: repeatedWriteOf(program, reached), write: describeWrite(reached) });
  }
  return { duplicates, guards, undecided, isComplete: work.complete };
}

const locationOf = ({ ref }: SideEffect): Location => locate(ref.unit, ref.call.span);
