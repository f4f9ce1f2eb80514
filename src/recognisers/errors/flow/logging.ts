/** Recognises the calls and handlers that do nothing, or only write a log entry. */
import { LOG_METHOD, MAY_STORE_FAILURE, NOOP_FUNCTION } from '../../../link/heuristics/index.ts';
import { callsOnReceiver, contains, type CallEvent, type FileUnit, type FunctionFacts, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { callees, type Program } from '../../../link/values/index.ts';

/** A call of a logging library, or a method such as `logger.warn(…)`. */
export function isLog(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return (
    callees(program, { unit, call }).some((callee) => callee.is === 'operation' && callee.library.category === 'logging') ||
    LOG_METHOD.test(unit.methodName(call))
  );
}

/** `_.noop`, from any package. */
export function isNoop(unit: FileUnit, id: ValueId | undefined): boolean {
  return id !== undefined && NOOP_FUNCTION.test(unit.identifier(id) ?? '');
}

/** A log call, a call in its arguments, or `getLogger()` in `const logger = getLogger(); logger.error(…)`. */
export function isPartOfLogging(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const fn = unit.function(call.function);
  const logs = fn === undefined ? [] : logsIn(program, fn, unit);
  const methods = callsOnReceiver(unit, call.result);
  return logs.some(({ span }) => contains(span, call.span)) || (methods.length > 0 && methods.every((method) => logs.includes(method)));
}

/** `await failures.record(message)` is named like a log call, but may store the message. */
const logsIn = defineQuery((program: Program, fn: FunctionFacts, unit: FileUnit): readonly CallEvent[] =>
  unit.callsIn(fn.id).filter((call) => isLog(program, unit, call) && !MAY_STORE_FAILURE.test(unit.callName(call))),
);
