/** The parts of a query: its builder chain, filter and table. */
import { callsBehind } from '../../link/dataflow/index.ts';
import { QUERY_SOURCE_METHOD } from '../../link/heuristics/index.ts';
import { argumentId, arrayElements, literalProperties, literalProperty } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, Value, ValueId } from '../../link/ir/index.ts';
import { textOf } from '../../link/values/index.ts';

/** The earlier calls of a chain, nearest first: `.from(users)` and `db.select()` for `db.select().from(users).execute()`. */
export function earlierCallsInChain(unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  return callsBehind(unit, call.result, { edges: ['receiver'] }).slice(1);
}

/** The value of `where` in an object of query options. */
export function whereOption(options: Value): readonly ValueId[] {
  if (options.kind !== 'object') return [];
  return options.members.flatMap((member) => (member.kind === 'property' && member.key === 'where' ? [member.value] : []));
}

const NON_GROWING_STAGE = /^\$(match|sort|skip|limit|group|project|addFields|set|unset|lookup|replaceRoot|replaceWith)$/;

/** The operand of the last stage of that name in a MongoDB pipeline, unless a later stage, such as `$unwind`, may add documents. */
export function boundingStage(unit: FileUnit, pipeline: ValueId, name: '$group' | '$limit'): ValueId | undefined {
  const last = arrayElements(unit, pipeline)?.findLast((stage) =>
    literalProperties(unit, stage).every(({ key }) => key === name || !NON_GROWING_STAGE.test(key)),
  );
  return last === undefined ? undefined : literalProperty(unit, last, name);
}

/** Whether an object literal has a property whose key matches the pattern. */
export function hasKey(object: Value, key: RegExp): boolean {
  return object.kind === 'object' && object.members.some((member) => member.kind === 'property' && key.test(member.key));
}

/** The queried table as the code names it: `member` in `db.member.findMany()`, `files` in `db.selectFrom('files').execute()`. */
export function tableOf(unit: FileUnit, call: CallEvent): string {
  const naming = [call, ...earlierCallsInChain(unit, call)].find((link) => QUERY_SOURCE_METHOD.test(unit.callName(link)));
  const table = argumentId(naming, 0) ?? unit.receiverId(call);
  return textOf(unit.value(table)) ?? unit.identifier(table) ?? '';
}
