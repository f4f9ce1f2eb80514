/** Finds what makes the resource reject a late or repeated write. */
import { flowsFromRef, flowsTo } from '../../link/dataflow/index.ts';
import { CLAIM_OWNER_COLUMN, DEDUPLICATION_FIELD, FENCING_FIELD, IDEMPOTENCY_TEXT, POSSIBLE_GUARD } from '../../link/heuristics/index.ts';
import type { WriteGuard } from '../../link/program-facts.ts';
import { whereClause } from '../../link/sql/index.ts';
import { fieldsOf, namesInExpression, type CallRef, type Field, type Program, type Ref } from '../../link/values/index.ts';
import { unseenStore } from '../summaries/index.ts';
import { isProtectedByTransaction } from './holds/protection.ts';
import { assessIdempotencyKey, isUnsentOption, mayHaveUnknownMembers } from './idempotency/idempotency.ts';
import { rejectionByUniqueKey } from './idempotency/unique-key.ts';
import { enclosingFunctionAsAttempt } from './requests/fresh-values.ts';
import { argumentsOfProducingCall, memberSent } from './requests/payload.ts';
import { guardOfCondition } from './statements/conditions.ts';
import type { Access } from './statements/operation.ts';
import { normaliseColumnName, type Statement } from './statements/statement.ts';
import { isRowStore } from './statements/store.ts';
import { reliesOnKey } from './statements/unique.ts';
import { hasUnreadCondition } from './statements/unread-condition.ts';
import { savesWithVersion } from './statements/versions.ts';

export function guardOf(program: Program, access: Access): WriteGuard {
  const { ref, callee, statement, operation, repeated } = access;
  if (operation === 'read') return 'none';
  const byCondition = guardOfCondition(program, access);
  if (byCondition === 'version') return 'version';
  // If the client cannot send the precondition, the call either always fails or writes unconditionally.
  if (carriesToken(program, access)) return memberSent(program, ref, (key) => isUnsentOption(callee, key)) ? 'unknown' : 'token';
  const mayInsert = operation === 'insert' || (operation === 'unknown' && statement.verb === 'insert');
  if (mayInsert && (repeated === 'idempotent' || reliesOnKey(program, ref, statement))) return 'unique-key';
  const byKey = mayInsert ? rejectionByUniqueKey(program, access).rejects : 'no';
  if (byKey === 'yes') return 'unique-key';
  if (byCondition === 'condition' || (repeated !== 'write' && setsFixedValues(access) && countsChanges(program, ref))) return 'condition';
  if (operation === 'overwrite' && savesWithVersion(program, access)) return 'version';
  const byTransaction = isProtectedByTransaction(program, access);
  if (byTransaction === 'yes') return 'row-lock';
  if (byTransaction === 'maybe' || byKey === 'maybe') return 'unknown';
  if (repeated === 'write' && statement.item === undefined && !isRowStore(program, ref, callee)) return idempotencyGuard(program, access);
  if (operation === 'increment' && hasUnreadCondition(program, access)) return 'unknown';
  return operation === 'overwrite' && mayHideCondition(program, access) ? 'unknown' : byCondition;
}

/** Whether the statement's condition tests a column that is named for a lock's owner: `WHERE locked_by = $1`. */
export function testsOwner({ condition }: Statement): boolean {
  return condition.some(({ name }) => CLAIM_OWNER_COLUMN.test(normaliseColumnName(name)));
}

function idempotencyGuard(program: Program, { ref, callee }: Access): WriteGuard {
  const key = assessIdempotencyKey(program, ref, callee, enclosingFunctionAsAttempt(ref));
  if (key === 'stable') return 'idempotency-key';
  if (key === 'unproved' || key === 'business-id' || key === 'constant') return 'unknown';
  return key === 'unknown' && mentionsKeys(ref) ? 'unknown' : 'none';
}

/** Unresolved options can only carry a key if a file on the call path mentions one. */
function mentionsKeys({ unit, frame }: CallRef): boolean {
  const units = new Set([unit]);
  for (let at = frame; at !== undefined; at = at.caller) {
    for (const one of [at.unit, ...at.arguments.map(({ ref }) => ref.unit)]) units.add(one);
  }
  return [...units].some(
    ({ index }) =>
      index.texts.some((text) => IDEMPOTENCY_TEXT.test(text)) ||
      index.objects.some(({ members }) => members.some((member) => member.kind === 'property' && DEDUPLICATION_FIELD.test(member.key))),
  );
}

/** Whether a condition may be hidden in an unresolved filter or headers, or in a version or lock passed to an unresolved store. */
function mayHideCondition(program: Program, access: Access): boolean {
  const { ref, callee, statement } = access;
  if (hasUnreadCondition(program, access)) return true;
  if (statement.item !== undefined) return false;
  if (statement.sql !== undefined) return statement.condition.length === 0 && whereClause(statement.sql).includes('?');
  const filter = memberSent(program, ref, (key) => key === 'where' || key === 'headers');
  if (filter !== undefined && mayHaveUnknownMembers(program, program.evaluate(filter))) return true;
  return (
    callee.library === unseenStore &&
    ref.call.arguments.some(({ value: id }) => {
      const names = [...namesInExpression(ref.unit, id), ...fieldsOf(program, { ...ref, id }).map(({ key }) => key)];
      return names.some((name) => POSSIBLE_GUARD.test(name));
    })
  );
}

/** Whether the call sends a fencing token or precondition header. A known database or cache stores a token without checking it. */
function carriesToken(program: Program, { ref, callee: { library }, statement }: Access): boolean {
  const onlyStores =
    library.category === 'cache' || statement.sql !== undefined || (library !== unseenStore && statement.condition.length > 0);
  // Such a store knows its own preconditions, such as `IfMatch`, but no fencing token.
  const isKnownStore = library !== unseenStore && (library.category === 'database' || library.category === 'cloud');
  const isToken = (key: string): boolean => FENCING_FIELD.test(key) && !(isKnownStore && /fenc/i.test(key));
  return !onlyStores && ref.call.arguments.some(({ value: id }) => holdsToken(program, { ...ref, id }, isToken));
}

function holdsToken(program: Program, argument: Ref, isToken: (key: string) => boolean): boolean {
  return flowsFromRef(argument, {
    edges: [],
    follow: (_value, ref) => [...fieldsOf(program, ref).map((field) => field.ref), ...argumentsOfProducingCall(ref)],
    matches: (_value, ref) => fieldsOf(program, ref).some((field) => isToken(field.key) && !matchesAnyVersion(program, field)),
  }).found;
}

/** `If-Match: *`. */
function matchesAnyVersion(program: Program, { key, ref }: Field): boolean {
  const value = program.evaluate(ref);
  return /^if-?match$/i.test(key) && value.is === 'constant' && value.value === '*';
}

/** False for an overwrite with computed values, which differ per writer. With constants, a second writer changes nothing. */
function setsFixedValues({ operation, assignments }: Access): boolean {
  return operation !== 'overwrite' || assignments.every(({ constant }) => constant !== undefined);
}

const counting = new Set(['modifiedCount', 'nModified']);

/** Whether the code reads `modifiedCount` or `nModified`. They count changed documents, so a repeated write gives 0. */
function countsChanges(program: Program, { unit, call }: CallRef): boolean {
  return flowsTo(program, unit, call.result, {
    edges: ['same'],
    matches: (use) => use.as === 'object' && typeof use.property === 'string' && counting.has(use.property),
  }).found;
}
