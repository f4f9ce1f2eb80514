/** Finds the SQL text that a call sends. */
import { returnsOf } from '../ir/exits.ts';
import { exceeds } from '../query/truncation.ts';
import { withoutComments } from '../sql/comments.ts';
import { ANY_STATEMENT } from '../sql/statement-start.ts';
import { possibleValuesOf, type Abstract, type CallRef, type Ref } from './abstract.ts';
import { argument } from './arguments.ts';
import { templateOf } from './assembled-sql.ts';
import { callees } from './callee.ts';
import { sqlText } from './effect.ts';
import { embeddedPreparation, preparingCall } from './prepared-statements.ts';
import type { Program } from './program.ts';

/** The SQL of `query('SELECT …')`, `query({ text: 'SELECT …' })` or a tagged template, with `?` for each interpolation. */
export function sqlOf(program: Program, sender: CallRef): string | undefined {
  const ref = preparingCall(program, sender, 'sql') ?? embeddedPreparation(program, sender) ?? sender;
  const receiver = ref.unit.receiverId(ref.call);
  // In `` sql`SELECT …`.execute(db) ``, the statement is the receiver rather than an argument.
  const isStatement = receiver !== undefined && ref.unit.callName(ref.call) === 'execute' && ref.unit.callOf(receiver)?.tagged === true;
  for (const { value } of isStatement ? [{ value: receiver }] : ref.call.arguments) {
    const found = textAt(program, { unit: ref.unit, id: value, frame: ref.frame });
    if (found !== undefined && ANY_STATEMENT.test(found)) return found;
  }
  return undefined;
}

/** The text of a string, a template, a query object or tagged SQL. */
export function textAt(program: Program, ref: Ref): string | undefined {
  for (const value of possibleValuesOf(program.evaluate(ref))) {
    const own = sqlText(value);
    if (own !== undefined) return own;
    if (value.is !== 'object' && value.is !== 'merged') continue;
    const text =
      sqlText(program.property(value, 'text')) ?? sqlText(program.property(value, 'sql')) ?? sqlText(program.property(value, 'query'));
    if (text !== undefined) return text;
  }
  return taggedText(program, ref);
}

/**
 * The text of `` sql`…` ``, `` Prisma.sql`…` `` or `sql.raw('…')`, written inline, held in a constant or returned by a project function.
 */
function taggedText(program: Program, ref: Ref, depth = 0): string | undefined {
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'choice')
    return value.options.map((id) => taggedText(program, { ...ref, id }, depth + 1)).find((text) => text !== undefined);
  const call = value?.kind === 'result' ? ref.unit.call(value.call) : undefined;
  const [first] = call?.arguments ?? [];
  if (call === undefined || exceeds(depth, 'values.sqlBuilders')) return undefined;
  const built = call.tagged ? undefined : sqlReturnedBy(program, { unit: ref.unit, call, frame: ref.frame }, depth);
  if (built !== undefined || first === undefined) return built;
  const callee = ref.unit.callee(call);
  const isRaw = callee?.kind === 'member' && (callee.property === 'raw' || callee.property === 'sql' || callee.property === 'unsafe');
  return call.tagged || isRaw ? sqlText(program.evaluate({ ...ref, id: first.value })) : undefined;
}

/** The tagged or raw SQL that a project function returns: `dueQuery(now)`. */
function sqlReturnedBy(program: Program, ref: CallRef, depth: number): string | undefined {
  for (const callee of callees(program, ref)) {
    if (callee.is !== 'function') continue;
    const { unit, function: id } = callee.fn;
    for (const { value } of returnsOf(unit.function(id)?.body ?? [])) {
      const text = value === undefined ? undefined : taggedText(program, { unit, id: value }, depth + 1);
      if (text !== undefined) return text;
    }
  }
  return undefined;
}

/** A member of the statement in `execute({ sql, args })`. Undefined for a call of another form. */
export function statementMember(program: Program, ref: CallRef, name: 'sql' | 'args'): Abstract | undefined {
  const statement = argument(program, ref, 0);
  return statement?.is === 'object' && program.property(statement, 'args').is !== 'undefined'
    ? program.property(statement, name)
    : undefined;
}

/** The text of the first argument with `?0?`, `?1?` in place of its interpolations, and the interpolated expressions. */
export function sqlParts(program: Program, ref: CallRef): { readonly text: string; readonly parts: readonly Ref[] } | undefined {
  const [first] = ref.call.arguments;
  if (first === undefined) return undefined;
  const given = statementMember(program, ref, 'sql') ?? program.evaluate({ unit: ref.unit, id: first.value, frame: ref.frame });
  for (const value of possibleValuesOf(given)) {
    if (value.is === 'constant' && typeof value.value === 'string') return { text: withoutComments(value.value), parts: [] };
    const template = templateOf(value);
    if (template === undefined) continue;
    const { quasis, parts } = template;
    const text = quasis.reduce((sum, quasi, index) => (index === 0 ? quasi : `${sum}?${String(index - 1)}?${quasi}`), '');
    return { text, parts };
  }
  return undefined;
}
