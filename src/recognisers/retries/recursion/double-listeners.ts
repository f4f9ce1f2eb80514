/** Recognises a reconnect that both `error` and `close` schedule. One failure emits both, so each round doubles the attempts. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentIds, EXPRESSION, isLiteral, type FileUnit, type FunctionId, type ValueId } from '../../../link/ir/index.ts';
import { argument, type Program } from '../../../link/values/index.ts';
import { testsOf } from '../conditions/path.ts';
import { assigns } from '../policy/flags.ts';
import { hasFailureEvent } from './cycles.ts';
import { invocationsIn, type Invocation } from './invocations.ts';
import { walkedCyclesIn, type FailureCycle, type RecursiveRetry } from './recognise.ts';

/** Whether both listeners lead to a timer for the same function, and neither looks at the pending one. */
export function isScheduledTwice(program: Program, { unit, cycle }: RecursiveRetry): boolean {
  if (cycle.closing.trigger !== 'timer' || !hasFailureEvent(cycle)) return false;
  const events = walkedCyclesIn(program, unit)
    .filter(({ cycle: other, retry }) => retry !== undefined && other.start === cycle.start && other.closing.trigger === 'timer')
    .filter((other) => !keepsOneTimer(program, unit, other))
    .flatMap(({ cycle: { chain } }) => chain.map((edge) => eventOf(program, unit, edge)));
  return events.includes('error') && events.includes('close');
}

function eventOf(program: Program, unit: FileUnit, { trigger, event, call }: Invocation): unknown {
  if (trigger !== 'failed-event' || call === undefined) return event;
  const name = argument(program, { unit, call }, 0);
  return name?.is === 'constant' ? name.value : undefined;
}

/** On the way from the listener, the timer's handle is tested or cleared, also by a helper, or a flag is tested that is set there. */
function keepsOneTimer(program: Program, unit: FileUnit, { cycle: { chain, closing }, failurePaths }: FailureCycle): boolean {
  const functions: readonly FunctionId[] = chain.slice(chain.findIndex(({ trigger }) => trigger === 'failed-event')).map(({ to }) => to);
  const helpers = invocationsIn(program, unit).flatMap(({ from, to, trigger }) =>
    trigger === 'call' && functions.includes(from) ? [to] : [],
  );
  const cleared = [...functions, ...helpers]
    .flatMap((fn) => unit.callsIn(fn))
    .filter((call) => unit.callName(call) === 'clearTimeout')
    .flatMap(argumentIds);
  const tested = failurePaths.flatMap(testsOf).map(({ value }) => value);
  const marksPending = (value: ValueId): boolean => value === closing.call?.result || isLiteral(unit, value, true);
  return flowsFrom(unit, [...cleared, ...tested], {
    edges: EXPRESSION,
    matches: (_value, id) => functions.some((fn) => assigns(unit, fn, id, marksPending)),
  }).found;
}
