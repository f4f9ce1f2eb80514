/** Writes that a broker or a caller may repeat, with no retry in the code. */
import { operationsIn } from '../../callgraph/search.ts';
import type { FileUnit } from '../../ir/unit.ts';
import type { HotspotSite, RepeatedWrite } from '../../program-facts.ts';
import { outgoingOfFunction } from '../../summaries/outgoing.ts';
import { duplicateCheckOf } from '../../summaries/side-effects/duplicate-check.ts';
import { mostHarmful, repeatedWriteOf } from '../../summaries/side-effects/harm.ts';
import { hasFreshTarget } from '../../summaries/side-effects/idempotency/fresh-target.ts';
import { enclosingFunctionAsAttempt, handlerAsAttempt, type Attempt } from '../../summaries/side-effects/requests/fresh-values.ts';
import { functionsEntered, sideEffectsOfFunction } from '../../summaries/side-effects/reached.ts';
import { effectOfRepeating, isReadModifyWrite, sideEffectOf, type SideEffect } from '../../summaries/side-effects/side-effect.ts';
import { isPayment } from '../../summaries/side-effects/value-movement.ts';
import type { FunctionValue } from '../../values/abstract.ts';
import { calleeName } from '../../values/name.ts';
import type { Program } from '../../values/program.ts';
import { consumersIn, indirectConsumersIn, workflowTasksIn } from '../messaging/index.ts';
import { classifyIdempotencyKey, defaultRedeliveries } from '../retries/index.ts';
import { paymentOf } from '../topology/index.ts';
import { siteAt } from './site.ts';

/** Consumers that can get a message twice and reach a write without a key. */
export function consumerWrites(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const tasks = workflowTasksIn(program, unit).filter(({ hasRetrySite }) => !hasRetrySite);
  const consumers = [...consumersIn(program, unit), ...indirectConsumersIn(program, unit), ...tasks];
  const workflows = new Map(tasks.map(({ handler, resumed }) => [handler, resumed?.fn]));
  return consumers.flatMap(({ site: { location, redelivery }, handler }): HotspotSite[] => {
    if (handler === undefined || redelivery.kind === 'none') return [];
    const repeats = worstDuplicate(program, handler, workflows.get(handler));
    if (repeats === undefined) return [];
    const cause = `${handler.unit.path} ${handler.function}`;
    return [{ kind: 'consumer-write', subject: repeats.call, repeats, location, extent: location, cause }];
  });
}

/** In a large handler the search with arguments ends early. The call-graph summary reaches further. */
function worstDuplicate(program: Program, handler: FunctionValue, workflow = handler): RepeatedWrite | undefined {
  const { effects, complete } = sideEffectsOfFunction(program, handler);
  const found = effects.filter((reached) => {
    const attempt = handlerAsAttempt(handler, [workflow, ...functionsEntered(reached)]);
    if (!mayDuplicate(reached.effect) && !hasKeyPerDelivery(program, reached.effect, attempt)) return false;
    return duplicateCheckOf(program, reached, { effects, complete }, attempt) !== 'stops';
  });
  const further = (complete ? [] : outgoingOfFunction(program, handler, 'any'))
    .filter(({ ref }) => !effects.some(({ effect }) => effect.ref.call === ref.call && mayDuplicate(effect)))
    .map(({ ref, callee }) => ({ effect: sideEffectOf(program, ref, callee), hops: [] }))
    .filter(({ effect }) => mayDuplicate(effect));
  return mostHarmful([...found, ...further].map((reached) => ({ repeats: repeatedWriteOf(program, reached) })))?.repeats;
}

/** The handler generates the key, and passes it to the function that makes the call. */
function hasKeyPerDelivery(program: Program, effect: SideEffect, attempt: Attempt): boolean {
  if (effect.guard !== 'idempotency-key') return hasFreshTarget(program, effect, attempt);
  return classifyIdempotencyKey(program, effect.ref, effect.callee, attempt) !== 'stable';
}

function mayDuplicate(effect: SideEffect): boolean {
  return effectOfRepeating(effect) === 'write' ? effect.guard !== 'idempotency-key' : isReadModifyWrite(effect);
}

/** Payments that would be made again if their caller ran twice. */
export function keylessPayments(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return operationsIn(program, unit, 'remote-call').flatMap(({ call, callee }): HotspotSite[] => {
    const ref = { unit, call };
    const isOverHttp = callee.library.category === 'http' && isPayment(program, sideEffectOf(program, ref, callee));
    const key = isOverHttp
      ? classifyIdempotencyKey(program, ref, callee, enclosingFunctionAsAttempt(ref))
      : paymentOf(program, ref, callee)?.key;
    if (key === undefined || key === 'stable') return [];
    return [{ ...siteAt(unit, 'keyless-payment', calleeName(unit, call), call.span), ...(isOverHttp && { variant: 'http-payment' }) }];
  });
}

/** Activities that are left to a default retry policy with no limit. */
export function endlessDefaults(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return defaultRedeliveries(program, unit).map((call) => ({
    ...siteAt(unit, 'endless-default', calleeName(unit, call), call.calleeSpan),
    cause: 'default policy',
  }));
}
