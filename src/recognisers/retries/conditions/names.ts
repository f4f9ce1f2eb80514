/** Classifies code by its names, for cases where a poll, a reconnect and an ordinary retry have the same control flow. */
import {
  ATTEMPT_COUNTER,
  CONNECT_FUNCTION,
  NON_POLLING_FUNCTION,
  PACING_OPTION,
  POLL_SETTING,
  POLLING_FUNCTION,
  RESTART_FUNCTION,
  snakeCase,
  WAIT_SCRIPT_PATH,
} from '../../../link/heuristics/index.ts';
import {
  callsWithin,
  functionName,
  type CallEvent,
  type FileUnit,
  type FunctionFacts,
  type FunctionId,
  type ValueId,
} from '../../../link/ir/index.ts';
import { namesInExpression, type CallRef } from '../../../link/values/index.ts';

/** Whether the file is a wait script, or the nearest named function has a name like `waitForSchema` or `pollStatus`. */
export function hasPollingName(unit: FileUnit, id: FunctionId): boolean {
  if (WAIT_SCRIPT_PATH.test(unit.path)) return true;
  const name = nearestNamed(unit, id)?.name;
  return name !== undefined && POLLING_FUNCTION.test(name) && !NON_POLLING_FUNCTION.test(name);
}

/** Matches `once` in `function pollUntilDone() { function once() { … } once(); }`, but not the methods that `createPoller` returns. */
export function isStartedByPollHelper(unit: FileUnit, id: FunctionId): boolean {
  const inner = nearestNamed(unit, id);
  const helper = nearestNamed(unit, inner?.parent);
  if (helper === undefined || !hasPollingName(unit, helper.id)) return false;
  return callsWithin(unit, helper.id).some((call) => {
    return nearestNamed(unit, call.function) === helper && unit.callName(call) === inner?.name;
  });
}

function nearestNamed(unit: FileUnit, id: FunctionId | undefined): FunctionFacts | undefined {
  const fn = unit.function(id);
  return fn === undefined || fn.name !== undefined ? fn : nearestNamed(unit, fn.parent);
}

/** Matches `retry(check, { delay: settings.pollIntervalMs })`. The name of the setting shows that the author means a poll. */
export function hasPollIntervalOption({ unit, call }: CallRef): boolean {
  const literals = call.arguments.map(({ value }) => unit.value(value)).filter((value) => value?.kind === 'object');
  const options = literals.flatMap(({ members }) => members).filter((member) => member.kind === 'property');
  return options.some(
    ({ key, value }) => PACING_OPTION.test(key) && namesInExpression(unit, value).some((word) => POLL_SETTING.test(word)),
  );
}

/** Matches `attempt < max` and `retries > 0`. */
export function testsAttemptCounter(unit: FileUnit, test: ValueId | undefined): boolean {
  return unit.value(test)?.kind === 'binary' && namesInExpression(unit, test).some((word) => ATTEMPT_COUNTER.test(word));
}

/** Matches calls such as `client.connect()` and `createChannel()`. */
export function isConnectCall(unit: FileUnit, call: CallEvent): boolean {
  const name = unit.callName(call);
  return name !== '' && CONNECT_FUNCTION.test(name);
}

/** Matches functions with a name like `connect` or `#connect`. */
export function isConnectFunction(unit: FileUnit, id: FunctionId): boolean {
  return CONNECT_FUNCTION.test(unit.function(id)?.name?.replace(/^[#_]/, '') ?? '');
}

/** Matches functions with a name like `scheduleRestart`. */
export function isRestartFunction(unit: FileUnit, id: FunctionId): boolean {
  return RESTART_FUNCTION.test(snakeCase(functionName(unit, id)));
}
