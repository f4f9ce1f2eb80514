/**
 * What is known about the section of `withLock(key, work)` without its callers? Only the wrapper's own writes, and whether it
 * passes `work` anything with which to fence its writes: a token, an abort signal or a transaction.
 */
import { isBefore, parameterIds } from '../../../link/ir/index.ts';
import type { CriticalSection } from '../../../link/program-facts.ts';
import { callees, type Callee, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import type { Acquisition, Primitive, SectionParameter } from '../model/acquisition.ts';
import { sectionUntilRelease } from './critical-section.ts';

type FencingAid = CriticalSection['given'];

export function sectionOfUnknownCallers(
  program: Program,
  ref: CallRef,
  acquisition: Acquisition,
  parameter: SectionParameter,
): CriticalSection {
  const { primitive, callback } = acquisition;
  // In `const value = await work(); await save(value);`, the caller only supplies a value, and the write is the wrapper's.
  const wrapperEffects = callback === undefined ? sectionUntilRelease(program, ref, acquisition).effects : [];
  const inWrapperBody = wrapperEffects.filter(({ hops }) => hops === 0);
  const effects = inWrapperBody.filter(({ late, fence }) => late === 'overwrite' || late === 'lost-update' || fence === 'version');
  const section: CriticalSection = { seen: 'elsewhere', effects, complete: false };
  if (effects.length > 0) return section;
  if (primitive.facts.fencingToken) return { ...section, given: 'token' };
  const given = callback === undefined ? aidFromWrapper(program, ref, primitive, parameter) : aidFromLibrary(program, callback, primitive);
  return given === undefined ? section : { ...section, given };
}

/** The wrapper calls `work(…)` itself. Under a lease, any argument might be a token, so the result is unknown. */
function aidFromWrapper(program: Program, { unit, call: acquire }: CallRef, { facts }: Primitive, parameter: SectionParameter): FencingAid {
  const isSection = (callee: Callee): boolean =>
    callee.is === 'parameter' && callee.value.function === parameter.function && callee.value.index === parameter.index;
  const sectionCalls = unit.facts.calls.filter((call) => isBefore(acquire, call) && callees(program, { unit, call }).some(isSection));
  if (sectionCalls.every((call) => call.arguments.length === 0)) return 'nothing';
  return facts.scope === 'lease' ? undefined : 'transaction';
}

/** The wrapper passes `work` on, or an adapter such as `(signal) => work(signal)`. */
function aidFromLibrary(program: Program, callback: Ref, { facts }: Primitive): FencingAid {
  const value = program.evaluate(callback);
  if (value.is === 'unknown') return undefined;
  const mayForwardArgument = value.is === 'function' && parameterIds(value.unit, value.function).length > 0;
  if (facts.signal !== undefined && (value.is === 'parameter' || mayForwardArgument)) return 'signal';
  return mayForwardArgument ? undefined : 'nothing';
}
