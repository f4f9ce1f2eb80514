/** Finds the clock readings that are stored or sent under the name of a version or a sync watermark. */
import { forwardSlice } from '../../../link/dataflow/index.ts';
import {
  CONDITION_KEY,
  CURSOR_SETTER,
  isVersion,
  LAST_PREFIX,
  PERSISTING_CALL,
  READ_RECEIPT,
  RESPONDER,
  SYNC_POSITION,
  UNORDERED_VERSION,
  VALUE_PRESERVING_CALL,
  VERSION_WORD,
} from '../../../link/heuristics/index.ts';
import { argumentIds, isUsedAsPromise, type CallEvent, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { entropyOf } from '../../../models/clock/index.ts';
import { isLog } from '../../errors/index.ts';
import { sendsCacheCommand } from '../code/calls.ts';
import { assignedFieldsIn, literalFieldsIn } from '../code/fields.ts';
import { hasWords, stringAt } from '../code/values.ts';
import { isFallbackForId } from '../ids/candidates.ts';
import { isAssignmentPersisted } from '../storage/entities.ts';
import { sinksOf } from '../storage/sinks.ts';
import { sqlFieldsIn } from '../storage/sql-parameters.ts';
import { usesClockOnlyInitially } from '../times/latest-reading.ts';
import { mayBeReadAnywhere } from '../watermarks/reads.ts';
import type { ClockWrite } from './clock-write.ts';
import { writtenReading } from './written-reading.ts';

interface NamedValue {
  readonly key: string;
  readonly value: ValueId;
  readonly span: Span;
}

/** Matches `publish({ menuVersion: Date.now() })`, `feed.lastSyncedAt = new Date()` and `redis.set('sync:cursor', now)`. */
export function clockPositionsIn(program: Program, unit: FileUnit): readonly ClockWrite[] {
  const writesAmong = <T extends NamedValue>(fields: readonly T[], isShared: (field: T, write: ClockWrite) => boolean): ClockWrite[] =>
    fields.flatMap((field) => {
      const write = clockWriteOf(program, unit, field);
      return write !== undefined && isShared(field, write) ? [write] : [];
    });
  const fields = [
    ...writesAmong(literalFieldsIn(unit), ({ container }, { role }) => isStoredOrSent(program, unit, container, role)),
    ...writesAmong(
      assignedFieldsIn(unit),
      (field, { role }) => isAssignmentPersisted(program, unit, field) || isStoredOrSent(program, unit, field.container, role),
    ),
    ...writesAmong(sqlFieldsIn(program, unit), () => true),
  ];
  return [
    ...fields.map((write) => ({
      ...write,
      isUnread: write.role === 'watermark' && LAST_PREFIX.test(write.subject) && !mayBeReadAnywhere(program, write.subject),
    })),
    ...writesAmong(
      unit.facts.calls.flatMap((call) => setterArguments(unit, call)),
      // Code does not wait for an in-memory `map.set(…)`.
      ({ call }) => isUsedAsPromise(call) || sendsCacheCommand(program, unit, call),
    ),
  ];
}

function clockWriteOf(program: Program, unit: FileUnit, { key, value, span }: NamedValue): ClockWrite | undefined {
  const role = roleOf(key);
  const reading = role && writtenReading(program, { unit, id: value });
  const written = unit.value(value);
  if (role === undefined || reading === undefined || written === undefined || usesClockOnlyInitially(unit, written)) return undefined;
  // A version with a random part, or in place of a missing id, is a label.
  const isLabel =
    entropyOf(program, unit, value) === 'enough' || (reading.unit === unit && isFallbackForId(unit, reading.call.result, value));
  return isLabel ? undefined : { role, subject: key, span, reading };
}

function roleOf(name: string): ClockWrite['role'] | undefined {
  if (isVersion(name) || hasWords(VERSION_WORD, name)) return hasWords(UNORDERED_VERSION, name) ? undefined : 'version';
  return hasWords(SYNC_POSITION, name) && !READ_RECEIPT.test(name) ? 'watermark' : undefined;
}

/** Names each argument of a setter by the key before it, as in `hset(hash, 'version', now)`, and the last also as in `saveCursor(now)`. */
function setterArguments(unit: FileUnit, call: CallEvent): readonly (NamedValue & { readonly call: CallEvent })[] {
  const setter = CURSOR_SETTER.exec(unit.callName(call));
  if (setter === null) return [];
  const values = argumentIds(call);
  return values.flatMap((value, index) => {
    const previous = values[index - 1];
    const key = previous === undefined ? undefined : (stringAt(unit, previous) ?? unit.identifier(previous));
    const names = [key, index === values.length - 1 ? setter[1] : undefined];
    return names.filter((name) => name !== undefined).map((name) => ({ key: name, value, span: call.span, call }));
  });
}

/** A watermark must be stored. A version may also be returned or handed to asynchronous code, since its readers are often elsewhere. */
function isStoredOrSent(program: Program, unit: FileUnit, object: ValueId, role: ClockWrite['role']): boolean {
  if (sinksOf(program, unit, object).some(({ keys }) => !keys.some((key) => CONDITION_KEY.test(key)))) return true;
  const { uses } = forwardSlice(program, unit, object, {
    edges: ['same', 'element', 'spread', 'property'],
    follow: (use) => {
      if (use.as === 'property' && CONDITION_KEY.test(use.key)) return [];
      return use.as === 'argument' && VALUE_PRESERVING_CALL.test(unit.callName(use.call)) ? [use.call.result] : undefined;
    },
  });
  return uses.some((use) => {
    if (use.as !== 'argument') return use.as === 'return' && role === 'version';
    if (isLog(program, unit, use.call)) return false;
    const name = unit.callName(use.call);
    if (name === 'stringify') return false;
    return role === 'version' ? isUsedAsPromise(use.call) || RESPONDER.test(name) : isUsedAsPromise(use.call) && PERSISTING_CALL.test(name);
  });
}
