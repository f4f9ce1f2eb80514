/** Does a timer or a scheduled method of the same file run a function? Candidates for leadership retry and renew that way. */
import { callbackEdgeOf, callersOf, someCaller } from '../../../link/callgraph/index.ts';
import { SCHEDULE_DECORATOR } from '../../../link/heuristics/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';

export function runsPeriodically(program: Program, unit: FileUnit, id: FunctionId): boolean {
  return (
    hasScheduleDecorator(unit, id) ||
    someCaller(
      program,
      { unit, function: id },
      {
        edges: (fn) => {
          const callback = callbackEdgeOf(fn);
          return callback === undefined ? callersOf(program, fn).filter((edge) => edge.unit === unit) : [callback];
        },
        matches: ({ label, call }) => (label === 'callback' && isGlobalTimerCall(unit, call)) || hasScheduleDecorator(unit, call.function),
      },
    ) === 'yes'
  );
}

/** `@Interval(5000) campaign() {}`. */
function hasScheduleDecorator(unit: FileUnit, id: FunctionId): boolean {
  return (unit.function(id)?.decorators ?? []).some((expression) => {
    const decorator = unit.value(unit.callOf(expression)?.callee ?? expression);
    return decorator?.kind === 'import' && SCHEDULE_DECORATOR.test(decorator.name);
  });
}

function isGlobalTimerCall(unit: FileUnit, call: CallEvent): boolean {
  const callee = unit.callee(call);
  return callee?.kind === 'global' && (callee.name === 'setInterval' || callee.name === 'setTimeout');
}
