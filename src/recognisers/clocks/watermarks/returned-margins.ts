/** Finds an overlap in the cursor that a feed hands out. The next request then brings a cursor that has its margin already. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { CURSOR_SETTER, isTime, SYNC_POSITION, SYNC_TOKEN_FIELD, WATERMARK } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentIds, contains, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { clockReadingAt, derivationOf, originOf } from '../../../models/clock/index.ts';
import { isLog } from '../../errors/index.ts';
import { literalFieldsIn } from '../code/fields.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { hasWords } from '../code/values.ts';
import { subtractsMargin } from '../times/offsets.ts';
import { mayBeResponse } from './sync-tokens.ts';

/** A margin is `possible` if the response has an earlier time that is not named like a cursor. */
type Margin = 'certain' | 'possible';

/** Matches `{ changes, serverTime: now - OVERLAP }`. `bound` holds the values that the query's own bound passes through. */
export function returnedMargins(program: Program, unit: FileUnit, span: Span, bound: readonly Ref[]): readonly Margin[] {
  // In `since ?? now - DAY`, the earlier time is only the first position, even if the response repeats it.
  const ofBound = bound.flatMap((source) => (source.unit === unit ? derivationOf(unit, [source.id]) : []));
  const isMargin = (id: ValueId): boolean => !ofBound.includes(id) && isEarlier(program, unit, id);
  return literalFieldsIn(unit)
    .filter((field) => contains(span, field.span))
    .flatMap(({ key, value, container }): readonly Margin[] => {
      if (SYNC_TOKEN_FIELD.test(key) || WATERMARK.test(key) || hasWords(SYNC_POSITION, key)) {
        const call = receivingCall(program, unit, container);
        return partsOfCursor(unit, value).some(isMargin) && (call === undefined || !isLog(program, unit, call)) ? ['certain'] : [];
      }
      const isEarlierTime = derivationOf(unit, [value]).some((id) => isMargin(id) && holdsTime(program, unit, id));
      return isEarlierTime && mayBeResponse(program, unit, container) ? ['possible'] : [];
    });
}

/** Matches `saveCursor(newest - OVERLAP)` and `redis.set(key, newest - OVERLAP)`, which may store the next run's cursor. */
export function storesEarlierTime(program: Program, unit: FileUnit, span: Span): boolean {
  const setters = unit.facts.calls.filter((call) => contains(span, call.span) && CURSOR_SETTER.test(unit.callName(call)));
  return derivationOf(unit, setters.flatMap(argumentIds)).some((id) => isEarlier(program, unit, id) && holdsTime(program, unit, id));
}

/** A cursor may be encoded: `encode({ at, id })`. */
function partsOfCursor(unit: FileUnit, id: ValueId): readonly ValueId[] {
  return sourcesOf(unit, id, { edges: [...ALIAS, 'argument', 'receiver', 'template', 'binary', 'property', 'array'] }).ids;
}

/** Also matches a call of `() => Date.now() - OVERLAP`. */
function isEarlier(program: Program, unit: FileUnit, id: ValueId): boolean {
  if (subtractsMargin(program, unit, id)) return true;
  const reading = clockReadingAt(program, unit, id);
  if (reading?.wraps === undefined || reading.call.result !== id) return false;
  const file = reading.wraps.reading.unit;
  return derivationOf(file, [reading.wraps.returned]).some((step) => subtractsMargin(program, file, step));
}

function holdsTime(program: Program, unit: FileUnit, id: ValueId): boolean {
  const origin = originOf(program, unit, id);
  return origin !== undefined && (origin.is === 'clock' || isTime(origin.name));
}
