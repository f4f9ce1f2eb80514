/**
 * Finds a side effect that a redelivery repeats, because a later call of the message handler can fail.
 * In `await mailer.send(receipt); await db.update(order);`, a failed update sends the mail twice.
 */
import { catalog } from '../../../catalog/index.ts';
import { tokenise } from '../../../link/heuristics/index.ts';
import { blocksAround, isAfter, isInCatchOrFinally, locate, type CallEvent } from '../../../link/ir/index.ts';
import type { Location, RepeatedEffect } from '../../../link/program-facts.ts';
import { exceeds } from '../../../link/query/index.ts';
import { callees, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { handlerAsAttempt, type Attempt } from '../../../models/side-effects/index.ts';
import { followFailureLocally, type FailureStep } from '../../errors/index.ts';
import { neverFails } from '../attempts/failure-propagation.ts';
import { effectsInHandler, isHarmful } from '../effects/effects.ts';
import { mayFollowLookup } from '../effects/existence-checks.ts';
import { awaitedOrReturnedCalls } from '../loops/call-facts.ts';

/** Describes which failures make the broker deliver the message again. */
export interface RedeliveryTriggers {
  /** An uncaught error causes a redelivery. */
  readonly uncaught: boolean;
  /** Whether this call gives the message back to the broker. */
  readonly givesBack?: (ref: CallRef) => boolean;
}

/** The usual case: the message is redelivered if the handler throws. */
export const REDELIVERY_ON_THROW: RedeliveryTriggers = { uncaught: true };

interface EffectBeforeFailure {
  readonly effect: RepeatedEffect;
  /** The later call whose failure repeats the side effect. */
  readonly laterCall: Location;
}

const EXTERNAL_LIBRARIES = new Set<string>(
  catalog.filter(({ category }) => ['mail', 'vendor', 'http'].includes(category)).map(({ id }) => id),
);

export function effectBeforeFailure(
  program: Program,
  handler: FunctionValue,
  redelivery: RedeliveryTriggers,
  attempt = handlerAsAttempt(handler),
  depth = 0,
): EffectBeforeFailure | undefined {
  const { unit, frame } = handler;
  const calls = awaitedOrReturnedCalls(unit, handler.function).map((call) => ({ unit, call, frame }));
  const effectsAt = (ref: CallRef): readonly RepeatedEffect[] => effectsInHandler(program, ref, attempt).runs;
  for (const ref of calls) {
    if (isInCatchOrFinally(ref)) return undefined;
    const looksGuarded = mayFollowLookup(program, ref);
    const effects = effectsInHandler(program, ref, attempt, looksGuarded).runs;
    if (effects.every(({ effect }) => effect === 'read')) continue;

    // Only the first write is examined, because it may be the deduplication record that protects the later ones.
    const [first] = effects;
    if (first !== undefined && isHarmful(first) && isVisibleExternally(first)) {
      const later = unit
        .callsIn(handler.function)
        .map((call) => ({ unit, call, frame }))
        .find((next) => alwaysFollows(ref, next.call) && causesRedelivery(program, next, redelivery) && effectsAt(next).length > 0);
      if (later !== undefined) return { effect: first, laterCall: locate(unit, later.call.span) };
    }
    // The search of the callee cannot see this function's check.
    if (looksGuarded && !effects.some(isHarmful)) return undefined;
    return causesRedelivery(program, ref, redelivery) ? searchCallee(program, ref, attempt, depth + 1) : undefined;
  }
  return undefined;
}

/** Both calls may be in a function that the handler delegates to: `await fulfil(order)`. */
function searchCallee(program: Program, ref: CallRef, attempt: Attempt, depth: number): EffectBeforeFailure | undefined {
  if (exceeds(depth, 'retries.delegation')) return undefined;
  const [callee, ...others] = callees(program, ref);
  if (callee?.is !== 'function' || others.length > 0) return undefined;
  return effectBeforeFailure(program, { ...callee.fn, frame: program.frame(callee.fn, ref) }, REDELIVERY_ON_THROW, attempt, depth);
}

/** Mail, payments and HTTP requests count. Rows and messages are usually deduplicated by id, and analytics events are harmless. */
function isVisibleExternally({ library, callee }: RepeatedEffect): boolean {
  const words = tokenise(callee);
  const isAmazonMail = words.includes('ses');
  return EXTERNAL_LIBRARIES.has(library.id) ? !words.includes('track') && !words.includes('capture') : isAmazonMail;
}

/** `later` comes after the call, in the same block or an outer one, with no exit in between. A `try` block is transparent. */
function alwaysFollows({ unit, call }: CallRef, later: CallEvent): boolean {
  const [callBlocks, laterBlocks] = [blocksAround(unit, call), blocksAround(unit, later)];
  if (!isAfter(later, call) || !laterBlocks.every((block) => callBlocks.includes(block))) return false;
  const finishedBlocks = callBlocks.filter((block) => !laterBlocks.includes(block));
  return !finishedBlocks.flat().some(({ kind }) => kind === 'return' || kind === 'continue' || kind === 'throw');
}

/** A handler counts if it always throws or gives the message back, or does so after its early exits. */
function causesRedelivery(program: Program, ref: CallRef, { uncaught, givesBack }: RedeliveryTriggers): boolean {
  const { rejects, result, rethrows, steps, isAwaited } = followFailureLocally(program, ref);
  if (!isAwaited || neverFails(program, ref)) return false;
  const isDefault = ({ node, handlerBody }: FailureStep): boolean => handlerBody?.includes(node) === true;
  if (uncaught && rejects && (result === undefined || rethrows.some((one) => isDefault(one) && one.inHelper === undefined))) return true;
  return steps
    .filter(isDefault)
    .some(
      ({ unit, node, isCertain }) =>
        node.kind === 'call' && (isCertain || node.function === ref.call.function) && givesBack?.({ unit, call: node }) === true,
    );
}
