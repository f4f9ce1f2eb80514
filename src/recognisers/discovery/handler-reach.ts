/** Whether an event handler leads to a given call, at once or later. */
import { factsOf, someCall, type FunctionRef } from '../../link/callgraph/index.ts';
import { NOTIFIES_LISTENERS } from '../../link/heuristics/index.ts';
import { contains } from '../../link/ir/index.ts';
import { argumentsFrom, callees, possibleValuesOf, type Abstract, type CallRef, type Program } from '../../link/values/index.ts';
import { isLog } from '../errors/index.ts';

/** Functions passed by name count as called: `setTimeout(watch, 1000)`. */
export function handlerReaches(
  program: Program,
  handlers: readonly Abstract[],
  matches: (ref: CallRef) => boolean,
): 'yes' | 'no' | 'unresolved' {
  const given = handlers.flatMap(possibleValuesOf);
  const roots = new Map(given.filter((one) => one.is === 'function').map((fn) => [factsOf(fn), fn]));
  let isResolved = given.every(({ is }) => ['function', 'global', 'undefined'].includes(is));
  for (const root of roots.values()) {
    const answer = someCall(program, root, {
      matches: (ref) => {
        for (const passed of argumentsFrom(program, ref, 0)) if (passed.is === 'function') roots.set(factsOf(passed), passed);
        isResolved &&= !mayRunProjectCode(program, ref, root);
        return matches(ref);
      },
    });
    if (answer === 'yes') return answer;
  }
  return isResolved ? 'no' : 'unresolved';
}

function mayRunProjectCode(program: Program, ref: CallRef, handler: FunctionRef): boolean {
  const { unit, call } = ref;
  const name = unit.callName(call);
  if (isLog(program, unit, call)) return false;
  return (
    NOTIFIES_LISTENERS.test(name) ||
    callees(program, ref).some((callee) => {
      if (callee.is === 'builtin') return unit.facts.functions.some((fn) => fn.name === name);
      if (callee.is !== 'parameter') return callee.is === 'unknown';
      // Methods of what the handler receives, such as `data.toString()`, belong to the library.
      const [outer, inner] = [factsOf(handler)?.span, callee.value.unit.function(callee.value.function)?.span];
      return !(callee.value.path.length > 0 && unit === handler.unit && outer && inner && contains(outer, inner));
    })
  );
}
