/** The `OR`s in a statement's condition. */
import { callsBehind, search } from '../../../link/dataflow/index.ts';
import { LOGICAL_OPERATOR } from '../../../link/heuristics/index.ts';
import { argumentIds, arrayElements } from '../../../link/ir/index.ts';
import { tokensOf, whereClause } from '../../../link/sql/index.ts';
import type { CallRef, Field, Program, Ref } from '../../../link/values/index.ts';
import type { Access } from './operation.ts';
import { alternativeFilters } from './postgrest.ts';
import { comparedIn, conditionFields, conditionIn, fieldsOfEach, normaliseColumnName, type StatementColumn } from './statement.ts';

/** For each alternative, the normalised names that it mentions. */
type Disjunction = readonly (readonly string[])[];

export function disjunctionsOf(program: Program, { ref, callee, statement: { sql, chain, item } }: Access): readonly Disjunction[] {
  if (sql !== undefined) return inSql(whereClause(sql));
  if (item !== undefined) {
    // `attribute_not_exists(pk) OR version = :seen`: the first alternative matches no stored item.
    const absent = normaliseColumnName(callee.library.items?.absent ?? '');
    return inSql(item.conditionText)
      .map((alternatives) => alternatives.filter((names) => !names.includes(absent)))
      .filter(hasAlternatives);
  }
  const calls = chain.toSorted((a, b) => a.span[1] - b.span[1]).map((call) => ({ ...ref, call }));
  const inArguments = calls.flatMap((call) => [
    ...inText(program, call),
    ...inExpressions(call),
    alternativeFilters(program, call).map((test) => namesOf([test])),
    ...argumentIds(call.call).flatMap((id) => inObject(program, { ...ref, id })),
  ]);
  return [inChain(program, calls), ...inArguments].filter(hasAlternatives);
}

const hasAlternatives = (disjunction: Disjunction): boolean => disjunction.length > 1;
const namesOf = (tests: readonly StatementColumn[]): readonly string[] => tests.map(({ name }) => normaliseColumnName(name));

/** `id = $1 AND (version = $2 OR forced)`. */
function inSql(condition: string): readonly Disjunction[] {
  const open: string[][][] = [[[]]];
  const closed: Disjunction[] = [];
  for (const { text: token } of tokensOf(condition)) {
    if (token === '(') open.push([[]]);
    else if (token === ')') closed.push(open.pop() ?? []);
    else if (token === 'or') open.at(-1)?.push([]);
    else if (/\w/.test(token)) for (const group of open) group.at(-1)?.push(normaliseColumnName(token));
  }
  return [...open, ...closed].filter(hasAlternatives);
}

/** `.where('id = :id OR version = :version')`. */
function inText(program: Program, { unit, call }: CallRef): readonly Disjunction[] {
  const [id] = argumentIds(call);
  const text = id === undefined ? undefined : program.evaluate({ unit, id });
  return text?.is === 'constant' ? inSql(String(text.value)) : [];
}

/** `.where({ id }).orWhere({ version })`. */
function inChain(program: Program, calls: readonly CallRef[]): Disjunction {
  const alternatives: string[][] = [[]];
  for (const ref of calls) {
    if (ref.unit.callName(ref.call).startsWith('orWhere')) alternatives.push([]);
    alternatives.at(-1)?.push(...namesOf(conditionIn(program, ref)));
  }
  return alternatives;
}

/** `or(eq(cards.id, id), eq(cards.version, version))`. */
function inExpressions(ref: CallRef): readonly Disjunction[] {
  return callsBehind(ref.unit, argumentIds(ref.call), { edges: ['argument'] })
    .filter((call) => ref.unit.callName(call) === 'or')
    .map((call) => argumentIds(call).map((id) => namesOf(comparedIn(ref, id))));
}

/** `{ where: { OR: [{ id }, { version }] } }`, `{ $or: […] }`. */
function inObject(program: Program, argument: Ref): readonly Disjunction[] {
  const { visited } = search<Field>(fieldsOfEach(program, argument), {
    next: ({ key, ref }) => (key === 'where' || LOGICAL_OPERATOR.test(key) ? fieldsOfEach(program, ref) : []),
    key: ({ ref }) => ref.unit.value(ref.id),
  });
  return visited
    .filter(({ key }) => key === 'OR' || key === '$or')
    .map(({ ref }) => (arrayElements(ref.unit, ref.id) ?? []).map((id) => namesOf(conditionFields(program, { ...ref, id }))));
}
