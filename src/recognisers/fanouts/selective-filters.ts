/** Filters that leave few rows: those of one owner, of administrators, or in a transient state. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { ACCUMULATING_STATE, ADMINISTRATOR_WORD, PRIMARY_OR_FOREIGN_KEY, STATE_FIELD } from '../../link/heuristics/index.ts';
import { argumentId, atomsOf, contains, functionBody, returnsOf, rootOf } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, ValueId } from '../../link/ir/index.ts';
import { textOf } from '../../link/values/index.ts';

/** Whether a `filter` call keeps the elements of one owner: `accounts.filter((account) => account.holder === userId)`. */
export function filtersByOwner(unit: FileUnit, call: CallEvent): boolean {
  const predicate = unit.callName(call) === 'filter' ? unit.argument(call, 0) : undefined;
  const tests = predicate?.kind === 'function' ? unit.index.comparisons.filter((one) => one.function === predicate.function) : [];
  if (predicate?.kind === 'function' && matchesOneId(unit, predicate.function)) return true;
  return tests.some(
    ({ event: { operator, left, right } }) => /^===?$/.test(operator) && [left, right].every((id) => isRuntimeValue(unit, id)),
  );
}

/** `(file) => file.name.startsWith(uploadId)`: the element must contain an id that comes from outside the predicate. */
function matchesOneId(unit: FileUnit, predicate: FunctionId): boolean {
  const isOfElement = (id: ValueId): boolean => {
    const root = unit.value(rootOf(unit.facts, id, ['member', 'receiver']));
    return root?.kind === 'parameter' && root.function === predicate;
  };
  const required = returnsOf(functionBody(unit, predicate)).flatMap(({ value }) => atomsOf(unit.facts, value, true));
  return required.some(({ value, truth }) => {
    const test = truth && isOfElement(value) ? unit.callOf(value) : undefined;
    if (test === undefined || !/^(startsWith|endsWith|includes)$/.test(unit.callName(test))) return false;
    return flowsFrom(unit, argumentId(test, 0), {
      edges: ['template', 'binary'],
      matches: (_value, id) => isRuntimeValue(unit, id) && !isOfElement(id) && PRIMARY_OR_FOREIGN_KEY.test(unit.identifier(id) ?? ''),
    }).found;
  });
}

/** False for literals, enum members, imports, and the results of calls and unary operators. */
function isRuntimeValue(unit: FileUnit, id: ValueId): boolean {
  return !/^(constant|undefined|import|module|object|unary|result)$/.test(unit.value(rootOf(unit.facts, id))?.kind ?? '');
}

/** Matches `users.filter((user) => isAdmin(user))`, which leaves few users. */
export function keepsAdministrators(unit: FileUnit, call: CallEvent): boolean {
  const predicate = unit.callName(call) === 'filter' ? unit.argument(call, 0) : undefined;
  return (
    predicate?.kind === 'function' &&
    returnsOf(functionBody(unit, predicate.function)).some(({ value }) => value !== undefined && testsForAdministrator(unit, value))
  );
}

function testsForAdministrator(unit: FileUnit, test: ValueId): boolean {
  return flowsFrom(unit, test, {
    edges: ['choice'],
    barrier: (value) => value.kind === 'choice' && value.operator !== '&&',
    matches: (value, id) => {
      const named = value.kind === 'binary' && /^===?$/.test(value.operator) ? value.right : (unit.callOf(id)?.callee ?? id);
      return value.kind !== 'choice' && ADMINISTRATOR_WORD.test(textOf(unit.value(named)) ?? unit.identifier(named) ?? '');
    },
  }).found;
}

/** A filter on a transient state, which few rows are in: `findMany({ where: { status: Status.Drawn } })`. */
export function queriesTransientState(unit: FileUnit, { span }: CallEvent): boolean {
  const within = [...unit.facts.values.entries()].filter(([, value]) => contains(span, value.span));
  // A state that is one of several alternatives in an array does not narrow the query.
  const listed = new Set(within.flatMap(([, value]) => (value.kind === 'array' ? value.elements.map((element) => element.value) : [])));
  const written = within.flatMap(([id, value]) => (value.kind === 'object' && !listed.has(id) ? value.members : []));
  return areTransientStates(
    unit,
    written.flatMap((member) => (member.kind === 'property' && STATE_FIELD.test(member.key) ? [member.value] : [])),
  );
}

/** Whether a `filter` call keeps only a transient state: `rows.filter((row) => row.state === 'rejected')`. */
export function keepsTransientState(unit: FileUnit, call: CallEvent): boolean {
  const predicate = unit.callName(call) === 'filter' ? unit.argument(call, 0) : undefined;
  const tests = predicate?.kind === 'function' ? unit.index.comparisons.filter((one) => one.function === predicate.function) : [];
  return areTransientStates(
    unit,
    tests.flatMap(({ event: { operator, left, right } }) =>
      /^===?$/.test(operator) && STATE_FIELD.test(unit.identifier(left) ?? '') ? [right] : [],
    ),
  );
}

function areTransientStates(unit: FileUnit, states: readonly ValueId[]): boolean {
  const names = states.flatMap((id) => textOf(unit.value(id)) ?? unit.identifier(id) ?? []);
  return names.length > 0 && !names.some((name) => ACCUMULATING_STATE.test(name));
}
