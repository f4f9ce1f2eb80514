/** Recognises the calls that serve only to write a log entry. */
import type { CallEvent, FunctionFacts } from '../../../extract/file-facts.ts';
import { MAY_STORE_FAILURE } from '../../../link/heuristics/side-effects.ts';
import { callsOnReceiver } from '../../../link/ir/lookups.ts';
import { contains } from '../../../link/ir/span.ts';
import type { FileUnit } from '../../../link/ir/unit.ts';
import { defineQuery } from '../../../link/query/query.ts';
import type { Program } from '../../../link/values/program.ts';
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
