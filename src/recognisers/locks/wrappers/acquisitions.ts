/**
 * Does a call acquire a lock, directly or via project functions? `acquisitionAt` and `wrapperOf` are mutually recursive: a call
 * acquires a lock if its callee is a wrapper, and a function can be a wrapper only if one of its calls acquires a lock.
 */
import { firstOf } from '../../../base/first-of.ts';
import { argumentIds, callsIncludingCallbacks, callsNamed, callsWithin, isSameSyntax } from '../../../link/ir/index.ts';
import type { FileUnit, FunctionFacts, FunctionId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { callees, frameOfCall, mayRunInFrame, projectCallees } from '../../../link/values/index.ts';
import type { CallRef, Frame, FunctionValue, Program } from '../../../link/values/index.ts';
import type { Acquisition, Primitive, Wrapper } from '../model/acquisition.ts';
import { decoratedMethod } from '../model/position.ts';
import { namedWriteAt } from '../primitives/named-writes.ts';
import { primitiveAt, projectCachePrimitive } from '../primitives/primitive.ts';
import { releasesInFunction } from '../releases/release-calls.ts';
import { classifyWrapper } from './classify.ts';
import { viaConstructor } from './constructor-sections.ts';
import { callsBeforeDecoratedMethod } from './decorators.ts';
import { sectionAfterArgument, sectionArgument, sectionByWrapperName } from './section-parameters.ts';

export function acquisitionAt(program: Program, ref: CallRef): Acquisition | undefined {
  const acquisition = acquisitionByCallee(program, ref) ?? viaInlineCallback(program, ref);
  if (acquisition !== undefined) return acquisition;
  const primitive = namedWriteAt(program, ref, acquiresByCallee);
  return primitive && { primitive };
}

/** Describes the function if it acquires a lock for its callers. */
export function wrapperOf(program: Program, unit: FileUnit, id: FunctionId): Wrapper | undefined {
  const fn = unit.function(id);
  return fn === undefined || fn.kind === 'module' ? undefined : findWrapper(program, fn, unit);
}

const findWrapper = defineQuery(
  (program: Program, fn: FunctionFacts, unit: FileUnit): Wrapper | undefined => {
    for (const call of callsIncludingCallbacks(unit, fn.id)) {
      const wrapper = wrapperByCall(program, { unit, call }, fn.id);
      if (wrapper !== undefined) return wrapper;
    }
    return higherOrderWrapper(program, unit, fn);
  },
  { initial: undefined },
);

function wrapperByCall(program: Program, ref: CallRef, id: FunctionId): Wrapper | undefined {
  const acquisition = acquisitionAt(program, ref);
  return acquisition && classifyWrapper(program, ref, acquisition, id);
}

/** `const locked = (key, work) => () => withLock(key, work)`, which returns the function that locks. */
function higherOrderWrapper(program: Program, unit: FileUnit, fn: FunctionFacts): Wrapper | undefined {
  const last = fn.parameters.length === 0 ? undefined : fn.body.at(-1);
  const returned = last?.kind === 'return' ? unit.value(last.value) : undefined;
  if (returned?.kind !== 'function' || unit.function(returned.function)?.parent !== fn.id) return undefined;
  const candidates = callsIncludingCallbacks(unit, returned.function).map((call) => wrapperByCall(program, { unit, call }, fn.id));
  const wrapper = candidates.find((candidate) => candidate?.kind === 'runs-section');
  const isSectionWholeParameter = wrapper?.section?.path.length === 0;
  return isSectionWholeParameter ? wrapper : undefined;
}

const acquiresByCallee = (program: Program, ref: CallRef): boolean => acquisitionByCallee(program, ref) !== undefined;

function acquisitionByCallee(program: Program, ref: CallRef): Acquisition | undefined {
  const primitive = primitiveAt(program, ref);
  if (primitive !== undefined) return { primitive, callback: primitive.callback };
  for (const callee of callees(program, ref)) {
    if (callee.is === 'class') return viaConstructor(program, ref, callee.value, acquisitionAt);
    const acquisition = callee.is === 'function' ? viaWrapper(program, ref, callee.fn) : undefined;
    if (acquisition !== undefined) return acquisition;
  }
  const [fn] = projectCallees(program, ref);
  if (fn === undefined) return undefined;
  const onCache = projectCachePrimitive(program, ref);
  return onCache === undefined ? viaDecorator(program, ref, fn) : { primitive: onCache };
}

/** `acquireLock(key)`, `withLock(key, work)`. */
function viaWrapper(program: Program, ref: CallRef, fn: FunctionValue): Acquisition | undefined {
  const wrapper = wrapperOf(program, fn.unit, fn.function);
  const frame = wrapper && frameOfCall(program, fn, ref);
  const primitive = wrapper && frame && primitiveBehind(program, wrapper, frame);
  if (wrapper === undefined || primitive === undefined || isDispatch(program, ref)) return undefined;
  const callback = wrapper.section === undefined ? sectionByWrapperName(program, ref) : sectionArgument(ref, wrapper.section);
  return { primitive, callback, via: { fn, wrapper, isInlineCallback: false } };
}

/** `keys.map((key) => acquire(key))`, `withSpan('lock', () => acquire(key))`. The lock is still held after the outer call. */
function viaInlineCallback(program: Program, { unit, call, frame }: CallRef): Acquisition | undefined {
  for (const [position, { value }] of call.arguments.entries()) {
    const callback = unit.value(value);
    if (callback?.kind !== 'function') continue;
    const wrapper = wrapperOf(program, unit, callback.function);
    const primitive = wrapper?.kind === 'acquires' ? primitiveBehind(program, wrapper, frame) : undefined;
    if (wrapper === undefined || primitive === undefined) continue;
    return {
      primitive,
      callback: sectionAfterArgument(program, { unit, call, frame }, position),
      via: { fn: { is: 'function', unit, function: callback.function, frame }, wrapper, isInlineCallback: true },
    };
  }
  return undefined;
}

/** `@Locked('billing') settle() {}`, where the project's decorator acquires and releases a lock around the method. */
function viaDecorator(program: Program, ref: CallRef, fn: FunctionValue): Acquisition | undefined {
  const { unit } = fn;
  for (const call of callsBeforeDecoratedMethod(fn)) {
    const inner = acquisitionAt(program, { unit, call, frame: frameOfCall(program, fn, ref) });
    if (inner === undefined) continue;
    // Releases are matched without the decorator's arguments.
    const isReleased =
      inner.callback !== undefined ||
      releasesInFunction(program, { unit, call }, acquisitionAt(program, { unit, call }) ?? inner).length > 0;
    const callback = isReleased ? decoratedMethod(ref) : undefined;
    const wrapper: Wrapper = { kind: 'runs-section', call, unit, inner: inner.via && inner };
    if (callback !== undefined) return { primitive: inner.primitive, callback, via: { fn, wrapper, isInlineCallback: false } };
  }
  return undefined;
}

/** Follows nested wrappers down to the primitive. `frame` holds one caller's arguments, so the key and the TTL are that caller's. */
function primitiveBehind(program: Program, wrapper: Wrapper, frame: Frame | undefined): Primitive | undefined {
  const ref = { unit: wrapper.unit, call: wrapper.call, frame };
  // The wrapper that this one calls. If there is none, `ref` is the primitive.
  const next = wrapper.inner?.via;
  if (next === undefined) {
    return (
      primitiveAt(program, ref) ??
      projectCachePrimitive(program, ref) ??
      namedWriteAt(program, ref, acquiresByCallee) ??
      otherPrimitiveInFunction(program, ref)
    );
  }
  const reached = mayRunInFrame(program, ref) ? ref : sameCallInOtherBranch(program, ref);
  if (reached === undefined) return undefined;
  if (next.isInlineCallback) return primitiveBehind(program, next.wrapper, frame);
  const targets = projectCallees(program, reached);
  const target = targets.find((fn) => fn.unit === next.fn.unit && fn.function === next.fn.function) ?? targets[0];
  const innerFrame = target && frameOfCall(program, target, reached);
  return innerFrame && primitiveBehind(program, next.wrapper, innerFrame);
}

/** In `if (wait) { while (…) acquire(key); } else acquire(key);`, finds the copy that this caller's arguments reach. */
function sameCallInOtherBranch(program: Program, { unit, call, frame }: CallRef): CallRef | undefined {
  return callsNamed(unit, [unit.callName(call)])
    .filter((other) => other !== call && other.function === call.function && isSameSyntax(unit, other.callee, call.callee))
    .filter((other) => argumentIds(other).every((id, index) => isSameSyntax(unit, id, call.arguments[index]?.value)))
    .map((other) => ({ unit, call: other, frame }))
    .find((other) => mayRunInFrame(program, other));
}

/** This caller's arguments may rule out the wrapper's first primitive, and select a later one. */
function otherPrimitiveInFunction(program: Program, ref: CallRef): Primitive | undefined {
  return firstOf(callsWithin(ref.unit, ref.call.function), (call) => primitiveAt(program, { ...ref, call }));
}

/**
 * `acquire(key) { return this.provider.acquire(key); }` with several distributed providers, each of which is judged separately.
 * If only one provider is distributed, callers are presumed to get that one.
 */
export function isDispatch(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const providers = projectCallees(program, ref);
  if (providers.length < 2 || providers.length < callees(program, ref).length) return false;
  if (unit.function(call.function)?.name !== declaredCalleeName(ref)) return false;
  return providers.filter((fn) => wrapperOf(program, fn.unit, fn.function) !== undefined).length > 1;
}

/** The called name, unless it is only that of a parameter or a global. */
export function declaredCalleeName({ unit, call }: CallRef): string | undefined {
  const kind = unit.callee(call)?.kind;
  return kind === 'parameter' || kind === 'global' ? undefined : unit.callName(call) || undefined;
}
