/** Writes that a broker or a caller may repeat, with no retry in the code. */
import { operationsIn } from '../../link/callgraph/index.ts';
import { sourcesOf } from '../../link/dataflow/index.ts';
import { ALIAS, functionBody, literalProperty, returnedIds, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import { argument, calleeText, type CallRef, type OperationCallee, type Program } from '../../link/values/index.ts';
import { enclosingFunctionAsAttempt, harmOfRepeating, isPayment, mostHarmful, sideEffectOf } from '../../models/side-effects/index.ts';
import { driversOf, sendsUnjudgedReference } from '../background/index.ts';
import { isTask, secondRunOf, workersIn } from '../messaging/index.ts';
import { defaultRedeliveries, retriesOf } from '../retries/index.ts';
import { paymentOf } from '../topology/index.ts';
import { siteAt } from './site.ts';

/** Consumers that can get a message twice and reach a write without a key. */
export function consumerWrites(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const consumers = workersIn(program, unit).filter((worker) => !isTask(worker) || !worker.hasRetrySite);
  const workflows = new Map(consumers.filter(isTask).map(({ handler, resumed }) => [handler, resumed?.fn]));
  return consumers.flatMap(({ site: { location, redelivery }, handler }): HotspotSite[] => {
    if (handler === undefined || redelivery.kind === 'none') return [];
    const worst = mostHarmful(secondRunOf(program, handler, workflows.get(handler)).duplicates);
    if (worst === undefined) return [];
    const cause = `${handler.unit.path} ${handler.function}`;
    return [{ kind: 'consumer-write', subject: worst.write, repeats: worst.repeats, location, extent: location, cause }];
  });
}

/** Payments that would be made again if their caller ran twice. */
export function keylessPayments(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return operationsIn(program, unit, 'remote-call').flatMap(({ call, callee }): HotspotSite[] => {
    const ref = { unit, call };
    const isOverHttp = callee.library.category === 'http';
    const effect = isOverHttp || paymentOf(program, ref, callee) !== undefined ? sideEffectOf(program, ref, callee) : undefined;
    if (effect === undefined || !isPayment(program, effect)) return [];
    const attempt = enclosingFunctionAsAttempt(ref);
    const { outcome, key } = harmOfRepeating(program, effect, attempt, []);
    if (outcome !== 'write') return [];
    const site: HotspotSite = {
      ...siteAt(unit, 'keyless-payment', calleeText(unit, call), call.span),
      ...(isOverHttp && { variant: 'http-payment' }),
      ...(isOverHttp && sendsUnjudgedReference(program, ref, callee, attempt) && { hasReference: true }),
    };
    if (key !== 'per-attempt' || !isRetriedWithOneKey(program, ref)) return [site];
    const mayBeCalledAgain = driversOf(program, ref).some(({ kind }) => kind === 'request' || kind === 'message');
    return mayBeCalledAgain ? [{ ...site, hasKeyPerCall: true }] : [];
  });
}

function isRetriedWithOneKey(program: Program, { unit, call }: CallRef): boolean {
  return retriesOf(program, unit)
    .filter(({ form }) => form === 'loop')
    .flatMap(({ runs }) => runs)
    .some(({ key, location }) => key === 'stable' && location.path === unit.path && location.start.offset === call.span[0]);
}

/** Activities and consumers that are left to a default retry policy with no limit. */
export function endlessDefaults(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const siteOf = (call: CallEvent): HotspotSite => siteAt(unit, 'endless-default', calleeText(unit, call), call.calleeSpan);
  const consumers = operationsIn(program, unit, 'handler').filter(({ call, callee }) => neverGivesUp(program, { unit, call }, callee));
  return [
    ...defaultRedeliveries(program, unit).map((call) => ({ ...siteOf(call), cause: 'default policy' })),
    ...consumers.map(({ call }): HotspotSite => ({ ...siteOf(call), variant: 'until-expiry' })),
  ];
}

function neverGivesUp(program: Program, ref: CallRef, { operation }: OperationCallee): boolean {
  if (operation.is !== 'handler' || operation.givesUpWith === undefined) return false;
  const { argument: position, option, field } = operation.givesUpWith;
  const options = argument(program, ref, position);
  const decider = options && program.property(options, option);
  if (decider?.is !== 'function') return true;
  const { unit } = decider;
  const { ids } = sourcesOf(unit, returnedIds(functionBody(unit, decider.function)), { edges: ALIAS });
  return ids.every((id) => literalProperty(unit, id, field) === undefined);
}
