/** The holder has a timer or a call that looks like a renewal. Can it keep the lease alive during the work? */
import { someCall } from '../../link/callgraph/index.ts';
import { EXPIRE_COMMAND, isDeleteName, isReleaseName } from '../../link/heuristics/index.ts';
import {
  argumentId,
  callsWithin,
  contains,
  enclosing,
  functionArguments,
  functionBody,
  isBefore,
  isInCatchOrFinally,
  locate,
  nodesIn,
} from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../link/ir/index.ts';
import type { Related } from '../../link/program-facts.ts';
import { argument, libraryCallees, type CallRef, type Frame, type Program } from '../../link/values/index.ts';
import { areDisjointKeys, keyText } from '../../models/side-effects/index.ts';
import { isLog } from '../errors/index.ts';
import type { Acquisition, Primitive } from './model/acquisition.ts';
import { keyOfLock } from './model/keys.ts';
import { callsAfter, isInLoop } from './model/position.ts';
import type { Ttl } from './model/site-fields.ts';
import { isSlowerThanTtl } from './model/timers.ts';
import { renewsItself } from './primitives/ttl.ts';
import { isLibraryRenewal, isRenewalByHolder } from './section/renewal.ts';

/** A function that runs while the lock is held. */
interface Holder {
  readonly unit: FileUnit;
  readonly function: FunctionId;
  readonly frame?: Frame | undefined;
  /** It returns with the lock held, so the work comes after all of its calls. */
  readonly onlyAcquires?: boolean;
}

/** The first renewal and its fault, if all renewals have one. */
export function ineffectiveRenewal(program: Program, ref: CallRef, acquisition: Acquisition, ttl: Ttl): Related | undefined {
  const { primitive, callback } = acquisition;
  if (renewsItself(program, primitive) || ttl.kind !== 'finite') return undefined;
  const section = callback && program.evaluate(callback);
  const holders: readonly Holder[] = [
    section?.is === 'function' ? section : { unit: ref.unit, function: ref.call.function },
    ...wrappersOf(acquisition),
  ];
  const faulty = holders.flatMap(({ unit, function: id, frame, onlyAcquires }) =>
    unit.callsIn(id).flatMap((call) => {
      const renewal = { unit, call, frame };
      if (!isRenewal(program, renewal, primitive)) return [];
      if (restartsNewLease(program, renewal, primitive, ttl.ms))
        return [{ ...renewal, fault: 'this renewal comes before the work, and adds no time' }];
      const isTooLate = onlyAcquires !== true && followsAllWork(renewal);
      const fault = isTooLate ? 'this renewal comes after the work' : faultOfTimer(program, renewal, primitive, ttl.ms);
      return fault === undefined ? [] : [{ ...renewal, fault }];
    }),
  );
  const [first] = faulty;
  if (first === undefined) return undefined;
  const otherCalls = (unit: FileUnit, id: FunctionId): readonly CallEvent[] =>
    callsWithin(unit, id).filter(({ span }) => !faulty.some((renewal) => renewal.unit === unit && contains(renewal.call.span, span)));
  const matches = (other: CallRef): boolean => isRenewal(program, other, primitive);
  const hasOtherRenewal = holders.some((holder) => someCall(program, holder, { calls: otherCalls, matches }) !== 'no');
  return hasOtherRenewal ? undefined : { location: locate(first.unit, first.call.span), message: first.fault };
}

function wrappersOf({ via, primitive }: Acquisition): readonly Holder[] {
  if (via === undefined) return [];
  const { inner, kind } = via.wrapper;
  const holder = { ...via.fn, onlyAcquires: kind === 'acquires' };
  return inner?.via === undefined ? [{ ...holder, frame: primitive.ref.frame }] : [holder, ...wrappersOf(inner)];
}

function isRenewal(program: Program, ref: CallRef, primitive: Primitive): boolean {
  return isRenewalByHolder(ref.unit, ref.call) || libraryCallees(program, ref).some((callee) => isLibraryRenewal(callee, primitive));
}

/** `await work(); await lock.extend(5000);`, with nothing but the release after it. */
function followsAllWork({ unit, call }: CallRef): boolean {
  const mayRunWork = unit.callName(call) !== 'setInterval' && functionArguments(unit, call).length > 0;
  if (mayRunWork || isInLoop({ unit, call })) return false;
  const isCleanup = (later: CallEvent): boolean =>
    isInCatchOrFinally({ unit, call: later }) || isReleaseName(unit.callName(later)) || isDeleteName(unit.callName(later));
  const block = enclosing(unit, call).at(-1)?.block ?? functionBody(unit, call.function);
  return block.some((node) => node.kind === 'await' && isBefore(node, call)) && callsAfter(unit, call).every(isCleanup);
}

/** `lock.extend(5000)` as the first call after `acquire([key], 5000)`. */
function restartsNewLease(program: Program, renewal: CallRef, primitive: Primitive, ttlMs: number | undefined): boolean {
  const { unit, call } = renewal;
  if (unit !== primitive.ref.unit || callsAfter(unit, primitive.ref.call)[0] !== call || isInLoop(renewal)) return false;
  const duration = argument(program, renewal, 0);
  return primitive.facts.extensionRestarts === true && duration?.is === 'constant' && Number(duration.value) <= (ttlMs ?? 0);
}

/** No `await` lies between `setInterval` and its `clearInterval`, as in `try { return work(); } finally { clearInterval(timer); }`. */
function isClearedAtOnce({ unit, call: timer }: CallRef): boolean {
  const clear = unit
    .callsIn(timer.function)
    .find(
      (call) => unit.callName(call) === 'clearInterval' && argumentId(call, 0) === timer.result && isUnconditionalAfter(unit, timer, call),
    );
  if (clear === undefined) return false;
  // A loop may be a `for await`.
  const waits = nodesIn(functionBody(unit, timer.function)).filter(({ kind }) => ['await', 'yield', 'loop'].includes(kind));
  return !waits.some((wait) => isBefore(timer, wait) && isBefore(wait, clear));
}

function isUnconditionalAfter(unit: FileUnit, first: CallEvent, later: CallEvent): boolean {
  return enclosing(unit, later).every(({ region, block }) =>
    region.kind === 'try' ? block !== region.catch?.body : contains(region.span, first.span),
  );
}

function faultOfTimer(program: Program, timer: CallRef, primitive: Primitive, ttlMs: number | undefined): string | undefined {
  const { unit, call, frame } = timer;
  if (isSlowerThanTtl(program, timer, ttlMs)) return 'the lock expires before this timer first runs';
  if (isClearedAtOnce(timer)) return 'this timer is cleared before the work is awaited';
  const [callback] = unit.callName(call) === 'setInterval' ? functionArguments(unit, call) : [];
  if (callback === undefined) return undefined;
  const key = keyOfLock(program, primitive);
  const expiresOtherKey = (inner: CallEvent): boolean =>
    key !== undefined &&
    EXPIRE_COMMAND.test(unit.callName(inner)) &&
    libraryCallees(program, { unit, call: inner }).some(({ library }) => library === primitive.library) &&
    areDisjointKeys(key, keyText(program, { unit, id: argumentId(inner, 0), frame }));
  const cannotRenew = (inner: CallEvent): boolean =>
    unit.callName(inner) === 'catch' || isLog(program, unit, inner) || expiresOtherKey(inner);
  return callsWithin(unit, callback).every(cannotRenew) ? "this timer does not renew the lock's key" : undefined;
}
