/** Statements whose text and parameters are given before the call that sends them: `db.prepare(sql).bind(id).run()`. */
import type { Kind } from '../../catalog/schema.ts';
import { possibleValuesOf, type CallRef, type LibraryValue } from './abstract.ts';
import { argument } from './arguments.ts';
import { libraryCalleeOf, type OperationCallee } from './callee.ts';
import type { Program } from './program.ts';

/** The call that was given the SQL or the parameters of this call's statement. Undefined if the statement is not a prepared one. */
export function preparingCall(program: Program, ref: CallRef, part: NonNullable<Kind['prepared']>): CallRef | undefined {
  const callee = libraryCalleeOf(program, ref);
  if (callee === undefined) return undefined;
  const { kinds } = callee.library;
  if (kinds[callee.operation.returns ?? '']?.prepared === part) return ref;
  const position = callee.operation.is === 'remote-call' ? callee.operation.statement : undefined;
  const statement = position === undefined ? callee.on : argument(program, ref, position);
  if (statement?.is !== 'library' || statement.library !== callee.library) return undefined;
  for (let value: LibraryValue | undefined = statement; value !== undefined; value = value.from) {
    if (kinds[value.kind]?.prepared === part) return value.creation;
  }
  return undefined;
}

/** Finds `db.prepare(sql)` for `statement.run(id)` of a SQLite driver. These drivers make no remote calls, so the catalog omits them. */
export function embeddedPreparation(program: Program, ref: CallRef): CallRef | undefined {
  const { unit, call, frame } = ref;
  const id = /^(?:run|get|all|iterate)$/.test(unit.callName(call)) ? unit.receiverId(call) : undefined;
  if (id === undefined || libraryCalleeOf(program, ref) !== undefined) return undefined;
  const own = unit.callOf(id);
  const creations = possibleValuesOf(program.evaluate({ unit, id, frame })).flatMap((one) =>
    one.is === 'unknown' ? (one.made ?? []) : [],
  );
  return (own === undefined ? creations : [{ unit, call: own, frame }]).find((one) => one.unit.callName(one.call) === 'prepare');
}

/** The calls that build the statements of `db.batch([a, b])`, where the list is a literal. */
export function batchedStatements(program: Program, ref: CallRef, { operation }: OperationCallee): readonly CallRef[] {
  const position = operation.is === 'remote-call' ? operation.statements : undefined;
  const list = position === undefined ? undefined : argument(program, ref, position);
  if (list?.is !== 'array') return [];
  const literal = list.ref.unit.value(list.ref.id);
  return (literal?.kind === 'array' ? literal.elements : [])
    .flatMap(({ value: id }) => possibleValuesOf(program.evaluate({ ...list.ref, id })))
    .flatMap((statement) => (statement.is === 'library' ? (statement.creation ?? []) : []));
}
