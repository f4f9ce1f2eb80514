/** Recognises the calls that serve only to write a log entry. */
import { MAY_STORE_FAILURE } from '../../../link/heuristics/index.ts';
import { callsOnReceiver, contains, type CallEvent, type FileUnit, type FunctionFacts } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isLog } from '../propagation/reporting.ts';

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
