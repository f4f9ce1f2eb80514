/** What a handler writes again if it runs twice, and what keeps it from doing so. */
import { locate } from '../../ir/unit.ts';
import type { Location, RepeatedWrite } from '../../program-facts.ts';
import { outgoingOfFunction } from '../../summaries/outgoing.ts';
import { bestDuplicateCheck, type DuplicateCheck } from '../../summaries/side-effects/duplicate-check.ts';
import { shortName } from '../../summaries/side-effects/exposure.ts';
import { repeatedWriteOf } from '../../summaries/side-effects/harm.ts';
import { hasFreshTarget } from '../../summaries/side-effects/idempotency/fresh-target.ts';
import { functionsEntered, sideEffectsOfFunction } from '../../summaries/side-effects/reached.ts';
import { handlerAsAttempt, type Attempt } from '../../summaries/side-effects/requests/fresh-values.ts';
import { effectOfRepeating, isReadModifyWrite, sideEffectOf, type SideEffect } from '../../summaries/side-effects/side-effect.ts';
import type { FunctionValue } from '../../values/abstract.ts';
import type { Program } from '../../values/program.ts';
import { classifyIdempotencyKey } from '../retries/index.ts';

export interface SecondRun {
  /** The writes that have a second effect, each with a check before it that is not proved to stop it. */
  readonly duplicates: readonly { readonly repeats: RepeatedWrite; readonly guard?: RunGuard | undefined }[];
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

/** `workflow` is the function around a step, which runs again with it. */
export function secondRunOf(program: Program, handler: FunctionValue, workflow = handler): SecondRun {
  const work = sideEffectsOfFunction(program, handler);
  const duplicates: SecondRun['duplicates'][number][] = [];
  const guards: RunGuard[] = [];
  const undecided: SecondRun['undecided'][number][] = [];
  for (const reached of work.effects) {
    const { effect } = reached;
    const attempt = handlerAsAttempt(handler, [workflow, ...functionsEntered(reached)]);
    if (mayDuplicate(effect) || hasKeyPerDelivery(program, effect, attempt)) {
      const best = bestDuplicateCheck(program, reached, work, attempt);
      const guard = best && { kind: best.check, location: locationOf(best.by.effect) };
      if (guard?.kind === 'stops') guards.push({ ...guard, protects: repeatedWriteOf(program, reached) });
      else duplicates.push({ repeats: repeatedWriteOf(program, reached), guard });
    } else if (effect.operation === 'read') continue;
    else if (effect.guard === 'idempotency-key' || effect.guard === 'unique-key' || effect.guard === 'version') {
      guards.push({ kind: effect.guard, location: locationOf(effect) });
    } else if (effectOfRepeating(effect) === 'unknown') undecided.push({ call: shortName(effect), location: locationOf(effect) });
  }
  // In a large handler the search with arguments ends early. The call-graph summary reaches further.
  const further = (work.complete ? [] : outgoingOfFunction(program, handler, 'any'))
    .filter(({ ref }) => !work.effects.some(({ effect }) => effect.ref.call === ref.call && mayDuplicate(effect)))
    .map(({ ref, callee }) => sideEffectOf(program, ref, callee))
    .filter(mayDuplicate)
    .map((effect) => ({ repeats: repeatedWriteOf(program, { effect, hops: [] }) }));
  return { duplicates: [...duplicates, ...further], guards, undecided, isComplete: work.complete };
}

const locationOf = ({ ref }: SideEffect): Location => locate(ref.unit, ref.call.span);

/** The handler generates the key, and passes it to the function that makes the call. */
function hasKeyPerDelivery(program: Program, effect: SideEffect, attempt: Attempt): boolean {
  if (effect.guard !== 'idempotency-key') return hasFreshTarget(program, effect, attempt);
  return classifyIdempotencyKey(program, effect.ref, effect.callee, attempt) !== 'stable';
}

function mayDuplicate(effect: SideEffect): boolean {
  return effectOfRepeating(effect) === 'write' ? effect.guard !== 'idempotency-key' : isReadModifyWrite(effect);
}
