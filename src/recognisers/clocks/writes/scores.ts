/** Finds the sorted sets whose scores are clock readings, except rate and activity windows. */
import type { Meaning } from '../../../catalog/schema.ts';
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { EXPIRY, SCHEDULE, SCORE_FLAG, SCRIPTED_WINDOW } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentId, argumentIds, arrayElements, callsNamed, functionName } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { stringsIn, type CallRef, type Program } from '../../../link/values/index.ts';
import { readingHereOrInCallers } from '../../../models/clock/index.ts';
import { literalFieldsIn } from '../code/fields.ts';
import { someFile } from '../code/scopes.ts';
import { accessedProperty, isValueWithin, stringAt, valueNames } from '../code/values.ts';
import type { ClockWrite } from './clock-write.ts';
import { writtenReading } from './written-reading.ts';

/** Matches `zadd(key, 'NX', Date.now(), id)` and `zAdd(key, [{ score: Date.now(), value }])`. */
export function clockScoresIn(program: Program, unit: FileUnit): readonly ClockWrite[] {
  return commandsIn(program, unit, 'adds-member').flatMap((call): readonly ClockWrite[] => {
    // The calls of a wrapper that is named after the command are judged themselves.
    if (isCommand(program, functionName(unit, call.function), 'adds-member')) return [];
    const [reading] = scoresOf(unit, call)
      .filter((id) => !valueNames(unit, id).some((name) => EXPIRY.test(name) || SCHEDULE.test(name)))
      .flatMap((id) => writtenReading(program, { unit, id }) ?? []);
    if (reading === undefined || isWindow(program, { unit, call })) return [];
    return [{ role: 'score', subject: unit.callName(call), span: call.span, reading }];
  });
}

/** Clients spell a command as `zadd`, `zAdd` or `ZADD`, and may add a suffix: `zaddAsync`, `zRangeWithScores`. */
function isCommand(program: Program, name: string, meaning: Meaning): boolean {
  return program.catalog.terms(meaning).has(name.replace(/(?:Async|WithScores)$/, '').toLowerCase());
}

const commandsIn = defineQuery(
  (program: Program, unit: FileUnit, meaning: Meaning): readonly CallEvent[] =>
    callsNamed(
      unit,
      [...unit.index.callsNamed.keys()].filter((name) => isCommand(program, name, meaning)),
    ),
  { initial: [], key: (_program, unit, meaning) => `${unit.path}:${meaning}` },
);

/** Scores alternate with members, or are the `score` properties of entries. */
function scoresOf(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  const entries = argumentIds(call)
    .flatMap((id) => arrayElements(unit, id) ?? [id])
    .slice(1)
    .filter((id) => !SCORE_FLAG.test(stringAt(unit, id) ?? ''));
  const positional = entries.filter((_id, index) => index % 2 === 0);
  const spans = sourcesOf(unit, entries, { edges: [...ALIAS, 'array'] }).ids.flatMap((id) => {
    const value = unit.value(id);
    return value?.kind === 'object' || unit.callName(unit.callOf(id)) === 'map' ? [value?.span ?? call.span] : [];
  });
  const named = literalFieldsIn(unit).filter(
    ({ key, container }) => key === 'score' && spans.some((span) => isValueWithin(unit, container, span)),
  );
  return [...named.map(({ value }) => value), ...positional];
}

/** Whether the set is trimmed, counted or read by a time span, or is only counted. */
function isWindow(program: Program, write: CallRef): boolean {
  if (stringsIn(write.unit).some(({ text }) => SCRIPTED_WINDOW.test(text))) return true;
  const isUsed = (meaning: Meaning, accepts: (use: CallRef) => boolean = () => true): boolean => {
    const inFile = (unit: FileUnit): boolean =>
      commandsIn(program, unit, meaning).some((call) => mayBeSameSet(program, write, { unit, call }) && accepts({ unit, call }));
    return inFile(write.unit) || someFile(program, inFile);
  };
  return (
    isUsed('spans-scores') ||
    isUsed('reads-in-order', (read) => isBoundedByClock(program, read)) ||
    (isUsed('counts-members') && !isUsed('reads-in-order'))
  );
}

function isBoundedByClock(program: Program, { unit, call }: CallRef): boolean {
  const bounds = sourcesOf(unit, argumentIds(call).slice(1), { edges: ['template', 'binary'] }).ids;
  return bounds.some((id) => readingHereOrInCallers(program, unit, id) !== undefined);
}

/** A key without a name may be any set of its own file. */
function mayBeSameSet(program: Program, write: CallRef, use: CallRef): boolean {
  const [written, used] = [write, use].map((command) => keyOf(program, command));
  return written === undefined || used === undefined ? write.unit === use.unit : written === used;
}

/** The constant text of the key, or the name of the function or field that gives it. */
function keyOf(program: Program, { unit, call }: CallRef): string | undefined {
  const parts = sourcesOf(unit, argumentId(call, 0), { edges: ['binary', 'template'] }).ids.map((id) => {
    const known = program.evaluate({ unit, id });
    if (known.is === 'constant') return String(known.value);
    const builder = unit.callOf(id);
    if (builder !== undefined) return unit.callName(builder);
    return stringAt(unit, id) ?? (id === argumentId(call, 0) ? accessedProperty(unit, id) : undefined);
  });
  const key = parts.join('').replaceAll('?', '');
  return key === '' ? undefined : key;
}
