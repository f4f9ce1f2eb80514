/** Finds where each value of a file is used. The facts record only the reverse: the operands of each value. */
import { walk } from '../../extract/index.ts';
import type { CallEvent, FunctionId, Value, ValueId } from '../../extract/file-facts.ts';
import { defineLocalQuery } from '../query/query.ts';
import type { Program } from '../values/program.ts';
import { append } from './group-by.ts';
import { membersAsWritten } from './written-members.ts';
import type { FileUnit } from './unit.ts';

/** One use of a value. `as` is the role that it plays there, and `by` is the expression that uses it. */
export type Use =
  /** `same`: `by` may be the value itself. `part`: it is interpolated or an operand of `+`. */
  | { readonly as: 'same' | 'part' | 'element' | 'spread' | 'operand'; readonly by: ValueId }
  | { readonly as: 'property'; readonly by: ValueId; readonly key: string }
  | { readonly as: 'object'; readonly by: ValueId; readonly property: string | ValueId }
  | { readonly as: 'argument'; readonly call: CallEvent; readonly index: number }
  | { readonly as: 'callee'; readonly call: CallEvent }
  | { readonly as: 'return'; readonly function: FunctionId }
  | { readonly as: 'test'; readonly function: FunctionId };

export type Uses = ReadonlyMap<ValueId, readonly Use[]>;

/** The uses of every value of a file. */
export function usesOf(_program: Program, unit: FileUnit): Uses {
  return usesIn(unit);
}

/** The uses of every value of a file, computed once. Unlike `usesOf`, it needs no program. */
export const usesIn = defineLocalQuery(collect);

export function usesOfValue(unit: FileUnit, id: ValueId | undefined): readonly Use[] {
  return id === undefined ? [] : (usesIn(unit).get(id) ?? []);
}

function collect(unit: FileUnit): Uses {
  const uses = new Map<ValueId, Use[]>();
  const add = (id: ValueId | undefined, use: Use) => {
    if (id !== undefined) append(uses, id, use);
  };
  unit.facts.values.forEach((value, by) => {
    ofValue(unit, value, by, add);
  });
  for (const call of unit.facts.calls) {
    add(call.callee, { as: 'callee', call });
    call.arguments.forEach(({ value }, index) => {
      add(value, { as: 'argument', call, index });
    });
  }
  for (const fn of unit.facts.functions) ofBody(unit, fn.id, add);
  return uses;
}

type Add = (id: ValueId | undefined, use: Use) => void;

function ofValue(unit: FileUnit, value: Value, by: ValueId, add: Add): void {
  const each = (ids: readonly ValueId[], as: 'same' | 'part' | 'operand') => {
    ids.forEach((id) => {
      add(id, { as, by });
    });
  };
  switch (value.kind) {
    case 'template':
      each(value.parts, 'part');
      return;
    case 'object':
      ofObject(value, by, add);
      return;
    case 'array':
      value.elements.forEach((element) => {
        add(element.value, { as: element.spread ? 'spread' : 'element', by });
      });
      return;
    case 'binary':
      each([value.left, value.right], value.operator === '+' ? 'part' : 'operand');
      return;
    case 'choice':
      each(value.options, 'same');
      return;
    case 'merge':
      each(value.values, 'same');
      return;
    case 'variable':
      each(
        (unit.binding(value.binding)?.writes ?? []).map((write) => write.value),
        'same',
      );
      return;
    case 'default':
      each([value.value, value.fallback], 'same');
      return;
    case 'member':
      add(value.object, { as: 'object', by, property: value.property });
      return;
    default:
      ofSingle(value, by, add);
      return;
  }
}

function ofSingle(value: Value, by: ValueId, add: Add): void {
  if (value.kind === 'unary') add(value.operand, { as: value.operator === '+' ? 'same' : 'operand', by });
  if (value.kind === 'awaited') add(value.value, { as: 'same', by });
  if (value.kind === 'element' || value.kind === 'rest') add(value.of, { as: 'element', by });
}

function ofObject(value: Extract<Value, { kind: 'object' }>, by: ValueId, add: Add): void {
  for (const member of membersAsWritten(value)) {
    if (member.kind === 'property') add(member.value, { as: 'property', by, key: member.key });
    if (member.kind === 'computed') add(member.value, { as: 'element', by });
    if (member.kind === 'spread') add(member.value, { as: 'spread', by });
  }
}

function ofBody(unit: FileUnit, id: FunctionId, add: Add): void {
  walk(unit.function(id)?.body ?? [], (node) => {
    if (node.kind === 'return') add(node.value, { as: 'return', function: id });
    if (node.kind === 'branch' || node.kind === 'loop') add(node.test, { as: 'test', function: id });
    if (node.kind !== 'switch') return;
    add(node.subject, { as: 'test', function: id });
    for (const one of node.cases) add(one.test, { as: 'test', function: id });
  });
}
