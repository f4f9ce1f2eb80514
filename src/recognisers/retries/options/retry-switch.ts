/** Reads the switch that turns a library's own retries off: an option such as `retry: false`, or a chained `.retry(false)`. */
import type { LibraryFacts, RetryFacts } from '../../../catalog/schema.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import { functionOf } from '../../../link/callgraph/index.ts';
import { chainedCalls, functionBody, guardsOf } from '../../../link/ir/index.ts';
import { absent, argument, installedName, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';

export type RetrySwitch = 'on' | 'off' | 'unknown';

/** The options of a request or of a client, with the call that passes them. */
export interface OptionSource {
  readonly ref: CallRef;
  readonly options: Abstract;
}

/** The switch that applies to a request. `sources` are in order of precedence. */
export function switchOfRequest(
  program: Program,
  ref: CallRef,
  library: LibraryFacts,
  facts: RetryFacts,
  sources: readonly OptionSource[],
): RetrySwitch {
  const inOptions = sources.map((source) => switchInOptions(program, library, facts, source));
  return chainedSwitch(program, ref, facts) ?? inOptions.find((state) => state !== undefined) ?? 'on';
}

/** Undefined if the options do not set the switch, or the version in use ignores it. */
export function switchInOptions(
  program: Program,
  library: LibraryFacts,
  { unless }: RetryFacts,
  { ref, options }: OptionSource,
): RetrySwitch | undefined {
  if (unless === undefined) return undefined;
  const state = stateOf(optionAt(program, options, unless.path), unless.equals);
  const name = installedName(library);
  if (state !== 'off' || unless.since === undefined || name === undefined) return state;
  const isSupported = versionSatisfies(program.binder.packageVersion(ref.unit.path, name), `>=${unless.since}`);
  if (isSupported === 'no') return undefined;
  return isSupported === 'yes' ? 'off' : 'unknown';
}

/** `from('items').select().retry(false)`. The last such call wins. */
function chainedSwitch(program: Program, ref: CallRef, { unless }: RetryFacts): RetrySwitch | undefined {
  if (unless?.method === undefined) return undefined;
  const { unit } = ref;
  const call = chainedCalls(unit, ref.call).findLast((chained) => unit.methodName(chained) === unless.method);
  if (call === undefined) return undefined;
  const body = functionBody(unit, functionOf(ref).function);
  const isConditional = guardsOf(body, call).length > guardsOf(body, ref.call).length;
  return isConditional ? 'unknown' : stateOf(argument(program, { ...ref, call }, 0) ?? absent, unless.equals);
}

function stateOf(setting: Abstract, offValue: string | number | boolean): RetrySwitch | undefined {
  if (setting.is === 'undefined') return undefined;
  const states = possibleValuesOf(setting).map((value): RetrySwitch => {
    if (value.is === 'constant') return value.value === offValue ? 'off' : 'on';
    // The same path may hold the retry options: `retry: { maxRetries: 5 }`.
    return value.is === 'undefined' || value.is === 'object' || value.is === 'merged' ? 'on' : 'unknown';
  });
  return new Set(states).size === 1 ? states[0] : 'unknown';
}
