/** Words the advice for a caller of a wrapper, naming the argument that takes the timeout. */
import { advisedMs, withDuration } from '../../../catalog/index.ts';
import type { Advice } from '../../../catalog/schema.ts';
import { SIGNAL_WORD } from '../../../link/heuristics/deadline-names.ts';
import { enclosing } from '../../../link/ir/enclosing.ts';
import { contains } from '../../../link/ir/span.ts';
import type { Remedy } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/program.ts';
import type { Forwarded } from '../wrappers/forwarding.ts';
import type { WrappedCall } from '../wrappers/wrapped-calls.ts';
import { isCaught, repeatedCode } from './abandoned-writes.ts';
import { withoutEdit } from './advice.ts';

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** The advice for a caller of the wrapper `name`, given the advice for the call inside it. `isRetried` says that the wrapper repeats that call. */
export function remedyForCaller(name: string, wrapped: WrappedCall, advice: Advice, isRetried: boolean): Remedy {
  if (advice.noSafeOption !== undefined || advice.fix === wrapped.facts.streamed) return withoutEdit(advice);
  const wording = wordingForCaller(name, wrapped, advice);
  if (!isRetried || !wording.includes('AbortSignal.timeout')) return { fix: withDuration(wording, advisedMs(advice.fix)) };
  const fix = `a new AbortSignal.timeout(${advisedMs(advice.fix)}) for each attempt inside ${name} when no signal is passed`;
  return { fix: `${fix} (after a timeout, a shared signal aborts every later attempt)`, retriedIn: name };
}

/** Whether a wrapper may send its request again after a failure: in a loop, by recursion, through a helper or by a second call. */
export function retriesRequest(program: Program, wrapped: readonly WrappedCall[]): boolean {
  const isRetried = ({ unit, call, parameter, inner }: Forwarded): boolean => {
    const wrapper = unit.facts.functions[parameter?.function ?? call.function];
    const repeated = repeatedCode(program, { unit, call });
    // A retry around the wrapper evaluates the caller's arguments again.
    if (wrapper !== undefined && repeated !== undefined && contains(wrapper.span, repeated)) return true;
    // A loop that repeats a request after a bad status shares the signal too.
    if (enclosing(unit, call).some(({ region }) => region.kind === 'loop' && region.over === undefined)) return true;
    return (wrapped.length > 1 && isCaught(program, { unit, call })) || (inner !== undefined && isRetried(inner));
  };
  return wrapped.some(({ forwarded }) => isRetried(forwarded));
}

/** `a duration for timeout, the sixth argument of getJson`, `timeout: 5000 in the options, passed through getJson`. */
function wordingForCaller(wrapperName: string, { facts, parameter }: WrappedCall, { fix }: Advice): string {
  const passedThrough = `${fix}, passed through ${wrapperName}`;
  if (parameter === undefined) return passedThrough;
  const ordinal = ORDINALS[parameter.index] ?? 'last';
  const position = `the ${ordinal} argument of ${wrapperName}`;
  const option = parameter.path.join('.');
  if (option !== '') {
    const isLibraryOption = facts.options.some(({ path }) => path === option);
    return isLibraryOption ? `${passedThrough} (its ${ordinal} argument)` : `${valueToPass(option)} for ${option} in ${position}`;
  }
  const { name, type } = parameter.unit.facts.functions[parameter.function]?.parameters[parameter.index] ?? {};
  const value = valueToPass(name, type?.text);
  return name === undefined ? `${value} as ${position}` : `${value} for ${name}, ${position}`;
}

function valueToPass(name = '', type = ''): string {
  return SIGNAL_WORD.test(name) || type.startsWith('AbortSignal') ? 'AbortSignal.timeout(5000)' : 'a duration';
}
