/**
 * Finds the parts of a file that never run on a server: browser-only code and dead code. One file can hold both kinds, such as a page
 * component and its server-side loader.
 */
import { webFrameworks } from '../../../catalog/index.ts';
import { callsTo } from '../../../link/callgraph/index.ts';
import { COMPONENT_HOOK } from '../../../link/heuristics/index.ts';
import { contains, enclosing, functionName, locate, rootOf } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, FunctionId, Span, Value, ValueId } from '../../../link/ir/index.ts';
import type { Location } from '../../../link/program-facts.ts';
import { callees, deadCodeSpans, type CallRef, type Program } from '../../../link/values/index.ts';
import { isSpanInFunction } from '../model/syntax.ts';
import { wrappedCallsAt } from '../wrappers/wrapped-calls.ts';
import { isBrowserRequest } from './requests.ts';
import { browserPartsOfRoute } from './route-parts.ts';
import { DOM_GLOBALS } from './server-evidence.ts';

/** The outermost ranges of browser-only or dead code, including single requests that only work in a browser. */
export function browserParts(program: Program, unit: FileUnit): readonly Location[] {
  const calls = new Set([...callsTo(program, unit, 'operation'), ...callsTo(program, unit, 'function')]);
  const requests = [...calls].filter((call) => leadsToBrowserRequest(program, { unit, call })).map(({ span }) => span);
  return outermost([...nonServerSpansIn(program, unit), ...requests]).map((span) => locate(unit, span));
}

/** Dead code, and the browser-only code that can be found without looking at other files. */
export function nonServerSpansIn(program: Program, unit: FileUnit): readonly Span[] {
  const components = hasUiComponents(unit) ? unit.facts.functions.filter((fn) => isClientComponent(unit, fn)).map(({ span }) => span) : [];
  const deadCode = deadCodeSpans(program, unit);
  return [...deadCode, ...components, ...functionsNeedingDom(unit), ...clientLoaders(unit), ...browserPartsOfRoute(unit)];
}

/** Whether the offset is in the dead code among those spans. */
export function isDeadCodeAt(program: Program, unit: FileUnit, offset: number): boolean {
  return deadCodeSpans(program, unit).some(([start, end]) => start <= offset && offset < end);
}

/** `export function clientLoader() { … }` in React Router. */
function clientLoaders(unit: FileUnit): readonly Span[] {
  return unit.facts.exports.flatMap((entry) => {
    const value = entry.kind === 'value' && webFrameworks.clientLoader.test(entry.name) ? unit.value(entry.value) : undefined;
    const span = value?.kind === 'function' ? unit.function(value.function)?.span : undefined;
    return span === undefined ? [] : [span];
  });
}

function hasUiComponents({ facts }: FileUnit): boolean {
  return facts.imports.some(({ specifier, typeOnly }) => !typeOnly && webFrameworks.componentLibrary.test(specifier)) || facts.jsx;
}

/** A method such as `componentDidMount`, or a function that calls hooks. An async component is a server component. */
function isClientComponent(unit: FileUnit, fn: FunctionFacts): boolean {
  if (fn.kind === 'method' && webFrameworks.mountedMethod.test(fn.name ?? '')) return true;
  if (fn.kind === 'module' || fn.async) return false;
  return unit.callsIn(fn.id).some(({ callee, construct }) => !construct && isHook(unit, callee));
}

/** `useState`, `React.useState`, or a local `useOrders`. */
function isHook(unit: FileUnit, id: ValueId): boolean {
  const callee = unit.value(id);
  if (callee?.kind === 'import') return COMPONENT_HOOK.test(callee.name);
  if (callee?.kind === 'function') return COMPONENT_HOOK.test(functionName(unit, callee.function));
  if (callee?.kind !== 'member' || !COMPONENT_HOOK.test(String(callee.property))) return false;
  const object = unit.value(callee.object);
  return object?.kind === 'import' && webFrameworks.componentLibrary.test(object.specifier);
}

/** `fetch('/orders')`, directly or through a wrapper. */
export function leadsToBrowserRequest(program: Program, ref: CallRef): boolean {
  return callees(program, ref).some((callee) => {
    if (callee.is === 'operation') return isBrowserRequest(program, ref, callee);
    return (
      callee.is === 'function' &&
      wrappedCallsAt(program, ref, callee.fn).some((wrapped) => isBrowserRequest(program, wrapped.ref, wrapped.callee, ref))
    );
  });
}

function outermost(spans: readonly Span[]): readonly Span[] {
  return spans.filter((span) => !spans.some((other) => contains(other, span) && !contains(span, other)));
}

/** The functions that would throw on a server, because they always reach a call such as `localStorage.getItem(…)`. */
function functionsNeedingDom(unit: FileUnit): readonly Span[] {
  const calls = unit.facts.calls.filter((call) => isUnconditional(unit, call));
  const needingDom = new Set(
    calls.filter(({ callee }) => isDomGlobal(unit.value(rootOf(unit.facts, callee)))).map((call) => call.function),
  );
  for (const id of needingDom) if (testsForDom(unit, id)) needingDom.delete(id);
  // Adds their callers until nothing changes.
  for (let previousSize = 0; needingDom.size > previousSize;) {
    previousSize = needingDom.size;
    for (const call of calls) {
      const callee = unit.callee(call);
      if (callee?.kind === 'function' && needingDom.has(callee.function)) needingDom.add(call.function);
    }
  }
  // Whole files are classified in src/contexts.
  return [...needingDom]
    .flatMap((id) => unit.function(id) ?? [])
    .filter(({ kind }) => kind !== 'module')
    .map(({ span }) => span);
}

/** Optional chaining is not a guard here, because `window?.open()` still throws if `window` is undeclared. */
function isUnconditional(unit: FileUnit, call: CallEvent): boolean {
  return enclosing(unit, call).every(({ region }) => region.kind === 'branch' && region.form === '?.');
}

/** `if (typeof window === 'undefined') return`: the function is written for both browser and server. */
function testsForDom(unit: FileUnit, id: FunctionId): boolean {
  return unit.facts.values.some(
    (value) =>
      value.kind === 'unary' &&
      value.operator === 'typeof' &&
      isSpanInFunction(unit, id, value.span) &&
      isDomGlobal(unit.value(value.operand)),
  );
}

function isDomGlobal(value: Value | undefined): boolean {
  return value?.kind === 'global' && DOM_GLOBALS.has(value.name);
}
