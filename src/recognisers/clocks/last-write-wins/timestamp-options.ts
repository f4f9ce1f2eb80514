/** Finds writes that tell the store which time orders them: `db.execute(cql, values, { timestamp: Date.now() * 1000 })`. */
import { operationsIn } from '../../../link/callgraph/index.ts';
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { ALIAS, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { effectOf, fieldsOf, type Program } from '../../../link/values/index.ts';
import { comparedTimeAt } from './write-times.ts';

export function writesWithTimestampOption(program: Program, unit: FileUnit): readonly CallEvent[] {
  return operationsIn(program, unit, 'remote-call').flatMap(({ call, callee }) => {
    const names = callee.library.terms?.['write-timestamp']?.names;
    const { options = [] } = callee.operation;
    if (names === undefined || options === 'any' || effectOf(program, { unit, call }, callee) === 'read') return [];
    const fields = options
      .flatMap((position) => call.arguments[position] ?? [])
      .flatMap(({ value: id }) => fieldsOf(program, { unit, id }));
    return fields.some(({ key, ref }) => names.includes(key) && comesFromWallClock(program, ref.unit, ref.id)) ? [call] : [];
  });
}

/** A clock reading or a record's write time, also after conversions: `Long.fromNumber(edit.updatedAt * 1000)`. */
function comesFromWallClock(program: Program, unit: FileUnit, start: ValueId): boolean {
  return flowsFrom(unit, start, {
    edges: [...ALIAS, 'binary', 'argument', 'receiver'],
    matches: (_value, id) => {
      const time = comparedTimeAt(program, unit, id);
      return time?.isWriteTime === true && (time.reading ?? time.record) !== undefined;
    },
  }).found;
}
