/** Which data a statement passes on, and where a record or a list goes afterwards. */
import { flowsFrom, forwardSlice, search } from '../../../link/dataflow/index.ts';
import { CONDITION_KEY, VALUE_PRESERVING_CALL } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentIds, CONTENTS, usesOfValue } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Node, ObjectMember, ValueId } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { conversionOf } from '../../../models/clock/index.ts';
import { callbackParameters, resultsInCallers } from '../code/calls.ts';
import { isSameExpression } from '../code/values.ts';

/** The arguments of a call, or the value that is assigned or returned. */
export function payloadOf(node: Node): readonly ValueId[] {
  if (node.kind === 'call') return argumentIds(node);
  return (node.kind === 'write' || node.kind === 'return') && node.value !== undefined ? [node.value] : [];
}

/** Whether the payload contains `part`, even nested or serialised: `{ data: JSON.stringify(part) }`. A query's filter does not count. */
export function payloadContains(unit: FileUnit, payload: readonly ValueId[], part: ValueId | undefined): boolean {
  return (
    part !== undefined &&
    flowsFrom(unit, payload, {
      edges: [...ALIAS, ...CONTENTS, 'template'],
      follow: (value, id) => {
        if (value.kind === 'object') return value.members.flatMap(dataOfMember);
        const call = unit.callOf(id);
        if (call === undefined) return undefined;
        const wrapsArguments = call.construct || VALUE_PRESERVING_CALL.test(unit.callName(call));
        return conversionOf(unit, call)?.inputs ?? (wrapsArguments ? argumentIds(call) : []);
      },
      matches: (_value, id) => isSameExpression(unit, id, part),
    }).found
  );
}

function dataOfMember(member: ObjectMember): readonly ValueId[] {
  const isFilter = member.kind === 'property' && CONDITION_KEY.test(member.key);
  return isFilter || member.kind === 'accessor' ? [] : [member.value];
}

/** The calls that use a list, its elements or their fields: `forEach` and `apply` in `list.forEach((event) => apply(event.data))`. */
export function listConsumers(program: Program, unit: FileUnit, list: ValueId): readonly CallEvent[] {
  const { uses } = forwardSlice(program, unit, list, {
    edges: ['same', 'element', 'spread', 'property', 'object', 'part'],
    follow: (use) => {
      if (use.as === 'object' && use.property === 'length') return [];
      if (use.as === 'argument') return VALUE_PRESERVING_CALL.test(unit.callName(use.call)) ? [use.call.result] : [];
      return use.as === 'callee' ? [use.call.result, ...callbackParameters(unit, use.call)] : undefined;
    },
  });
  return uses.flatMap((use) => (use.as === 'argument' || use.as === 'callee' ? [use.call] : []));
}

/** The values, their aliases, and the results of the calls that return them. */
export function withAliasesInCallers(program: Program, values: readonly Ref[]): readonly Ref[] {
  return search(values, {
    key: ({ unit, id }) => unit.value(id),
    next: ({ unit, id }) =>
      usesOfValue(unit, id).flatMap((use) => {
        if (use.as === 'return') return resultsInCallers(program, unit, use.function);
        return use.as === 'same' ? [{ unit, id: use.by }] : [];
      }),
    maxNodes: 'clocks.sinkValues',
  }).visited;
}
