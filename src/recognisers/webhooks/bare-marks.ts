/** Marks that hold nothing of their event, so that losing one loses no work. */
import { flowsFromRef } from '../../link/dataflow/index.ts';
import { DELIVERY_ID, isTime } from '../../link/heuristics/index.ts';
import { argumentAt, valueName, variableNamesOf, type Program, type Ref } from '../../link/values/index.ts';
import { isFromClock } from '../../models/clock/index.ts';
import { recordStops } from '../../models/side-effects/index.ts';
import { marksAmong, mayKeepEvent, stopsAlone } from './marks.ts';
import { isInCache, runsBefore, type Step } from './work.ts';

/** Whether the step only stores a mark, which is looked up to keep a redelivery from `write`. */
export function onlyMarks(program: Program, mark: Step, write: Step, steps: readonly Step[]): boolean {
  if (!marksAmong(program, steps).includes(mark)) return false;
  if (!isInCache(mark)) return !mayKeepEvent(program, mark) && stopsAlone(program, mark, write, steps);
  const looksUpMark = ({ effect }: Step): boolean =>
    effect.operation === 'read' && effect.resource.key?.pattern === mark.effect.resource.key?.pattern;
  const mayStopWrite = (lookup: Step): boolean => runsBefore(lookup, write) && recordStops(program, lookup, write) !== 'no';
  return storesNoData(program, mark) && steps.filter(looksUpMark).some(mayStopWrite);
}

/** The key's value is a constant, a time or the id of the delivery, perhaps behind `JSON.stringify` or `String`. */
function storesNoData(program: Program, { effect: { ref, callee } }: Step): boolean {
  // `setex(key, seconds, value)`.
  const stored = argumentAt(ref, /^p?setex$/i.test(callee.name) ? 2 : 1);
  const isNamedAsBare = ({ unit, id }: Ref): boolean =>
    [valueName(unit, id), ...variableNamesOf(unit, id)].some((name) => isTime(name) || DELIVERY_ID.test(name));
  return (
    stored !== undefined &&
    flowsFromRef(stored, {
      across: ['passed'],
      edges: [],
      matches: (value, at) => value.kind === 'constant' || isNamedAsBare(at) || isFromClock(program, at.unit, at.id),
      follow: (_value, { unit, id, frame }) => {
        const call = unit.callOf(id);
        const converts = call !== undefined && ['stringify', 'String'].includes(unit.callName(call));
        return converts ? call.arguments.slice(0, 1).map(({ value }) => ({ unit, id: value, frame })) : undefined;
      },
    }).found
  );
}
