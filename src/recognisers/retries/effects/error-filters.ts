/**
 * Do the conditions of a retry admit only safe failures? A failure is safe if it shows that the request was not carried out,
 * as status 429 or "signature expired" does. After a timeout or a 500 the write may have happened, so a retry can duplicate it.
 * A condition that admits only idempotent requests, such as `method === 'GET'` or `method !== 'POST'`, counts too.
 */
import { factsOf } from '../../../link/callgraph/index.ts';
import { flowsFrom } from '../../../link/dataflow/index.ts';
import {
  AMBIGUOUS_FAILURE,
  ERROR_DETAIL,
  IDEMPOTENT_FLAG,
  NON_ERROR_LITERAL,
  REFUSAL_NAME,
  TRANSIENT_PREDICATE,
} from '../../../link/heuristics/index.ts';
import { argumentId, isNegation, stepsIn, type Atom, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { possibleValuesOf, returnsOf, textOf, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { keywordsIn } from '../conditions/keywords.ts';
import { testsOf, type Path } from '../conditions/path.ts';

/** The file of a condition, and the call context in which to evaluate it. */
type Scope = Pick<Ref, 'unit' | 'frame'>;

const SEARCH_METHODS = new Set(['includes', 'has', 'test', 'match', 'startsWith']);

/** Whether every path to the next attempt passes a guard such as `if (error.status !== 429) throw error`, or a `case 429:`. */
export function pathsRetryOnlySafeFailures(program: Program, scope: Scope, failurePaths: readonly Path[]): boolean {
  return (
    failurePaths.length > 0 &&
    failurePaths.every((path) => {
      // A truncated path may have lost such a guard.
      if (path.truncated !== undefined) return true;
      const caseLabel = path.failure?.by === 'test' ? path.failure.case : undefined;
      if (caseLabel !== undefined && areSafeFailureCodes(keywordsIn(program, scope.unit, caseLabel))) return true;
      return guardsImplySafeFailure(program, scope, testsOf(path));
    })
  );
}

/** `depth` counts the predicate functions that have been entered. */
export function guardsImplySafeFailure(program: Program, { unit, frame }: Scope, guards: readonly Atom[], depth = 0): boolean {
  return guards.some(({ value, truth }) => impliesSafeFailure(program, { unit, frame, id: value }, truth, depth));
}

/** Whether a predicate such as `(error) => error.status === 429` returns true only for safe failures. */
export function acceptsOnlySafeFailures(program: Program, predicate: FunctionValue, depth = 0): boolean {
  const facts = factsOf(predicate);
  if (facts === undefined || returnsOf(program, facts).length === 0) return false;
  return stepsIn(facts.body).every(({ node, passed }) => {
    if (node?.kind !== 'return' || node.value === undefined) return true;
    return guardsImplySafeFailure(program, predicate, [...passed, { value: node.value, truth: true }], depth);
  });
}

/** Whether the failure must be safe when the condition evaluates to `truth`. */
function impliesSafeFailure(program: Program, condition: Ref, truth: boolean, depth: number): boolean {
  const { unit } = condition;
  const value = unit.value(condition.id);
  const operandImplies = (id: ValueId): boolean => impliesSafeFailure(program, { ...condition, id }, truth, depth);
  switch (value?.kind) {
    case 'constant':
      // `return false` admits no failure at all.
      return Boolean(value.value) !== truth;
    case 'unary':
      return isNegation(value) && impliesSafeFailure(program, { ...condition, id: value.operand }, !truth, depth);
    case 'awaited':
      return operandImplies(value.value);
    case 'choice': {
      const bothOperandsHold = value.operator === (truth ? '&&' : '||');
      return bothOperandsHold ? value.options.some(operandImplies) : value.options.every(operandImplies);
    }
    case 'binary': {
      const { operator, left, right } = value;
      if (operator === 'instanceof') return truth && keywordsIn(program, unit, right).some((word) => REFUSAL_NAME.test(word));
      // `undefined < 500` is false, so a code is present.
      if (truth && (operator === '<' || operator === '<=')) return isRefusalCode(program, unit, left);
      if (impliesEquality(operator, !truth)) return [left, right].some((id) => textOf(unit.value(id))?.toUpperCase() === 'POST');
      return impliesEquality(operator, truth) && (isSafeCodeTest(program, unit, left, right) || isSafeCodeTest(program, unit, right, left));
    }
    default: {
      if (!truth) return false;
      const call = unit.callOf(condition.id);
      return call === undefined
        ? IDEMPOTENT_FLAG.test(unit.identifier(condition.id) ?? '') || isRefusalCode(program, unit, condition.id)
        : isSafeFailureCall(program, condition, call, depth);
    }
  }
}

/** Matches `error.responseCode`, which is absent if the connection was lost. */
function isRefusalCode(program: Program, unit: FileUnit, id: ValueId): boolean {
  return unit.value(id)?.kind === 'member' && program.catalog.terms('refusal-code').has(unit.identifier(id) ?? '');
}

/** The operands are equal if `===` is true, or if `!==` is false. */
export function impliesEquality(operator: string, truth: boolean): boolean {
  return (truth ? ['==', '==='] : ['!=', '!==']).includes(operator);
}

/** Matches the operands of `error.code === 'EBUSY'` and `status === Status.TOO_MANY_REQUESTS`. */
function isSafeCodeTest(program: Program, unit: FileUnit, subject: ValueId, code: ValueId): boolean {
  if (!isErrorDetail(unit, subject)) return false;
  const isConstant = program.evaluate({ unit, id: code }).is === 'constant' || /^[A-Z]/.test(unit.identifier(code) ?? '');
  return isConstant && areSafeFailureCodes(keywordsIn(program, unit, code));
}

function areSafeFailureCodes(codes: readonly string[]): boolean {
  return codes.length > 0 && !codes.some((code) => AMBIGUOUS_FAILURE.test(code) || NON_ERROR_LITERAL.test(code));
}

/** Matches `error.code`, `response.status` and `method.toUpperCase()`, but not `typeof error`. */
function isErrorDetail(unit: FileUnit, start: ValueId): boolean {
  return flowsFrom(unit, start, {
    edges: ['choice', 'default', 'receiver'],
    matches: ({ kind }, id) => kind !== 'unary' && (dependsOnError(unit, id) || ERROR_DETAIL.test(unit.identifier(id) ?? '')),
  }).found;
}

/** Matches `isThrottled(error)`: by its body if it is a project function, and otherwise by its name. */
function isSafeFailureCall(program: Program, scope: Scope, call: CallEvent, depth: number): boolean {
  const name = scope.unit.callName(call);
  if (SEARCH_METHODS.has(name)) return searchesForSafeCode(program, scope, call);
  const targets = possibleValuesOf(program.evaluate({ ...scope, id: call.callee })).filter(({ is }) => is !== 'undefined');
  const predicates = targets.filter((target) => target.is === 'function');
  // An unresolved predicate for transient errors may be such a filter too.
  if (predicates.length === 0)
    return REFUSAL_NAME.test(name) || (TRANSIENT_PREDICATE.test(name) && targets.some(({ is }) => is === 'unknown'));
  // A predicate that is too deep to read may be such a filter, which leaves the verdict unknown.
  if (depth >= limits.retries.predicates) return true;
  return predicates.length === targets.length && predicates.every((fn) => acceptsOnlySafeFailures(program, fn, depth + 1));
}

/** Matches `message.includes('busy')` and `[429, 503].includes(status)`. */
function searchesForSafeCode(program: Program, scope: Scope, call: CallEvent): boolean {
  const receiver = scope.unit.receiverId(call);
  const searched = argumentId(call, 0);
  if (receiver === undefined || searched === undefined) return false;
  const matches = (subject: ValueId, codes: ValueId): boolean =>
    isErrorDetail(scope.unit, subject) && areSafeFailureCodes(listedCodes(program, { ...scope, id: codes }));
  return matches(receiver, searched) || matches(searched, receiver);
}

/** The codes in `'busy'`, `/busy|locked/`, `[429, 503]` or `new Set([429])`. Empty if the value is unresolved. */
function listedCodes(program: Program, ref: Ref): readonly string[] {
  const expression = ref.unit.value(ref.id);
  // Fragments of one or two characters are flags or syntax.
  if (expression?.kind === 'regexp') return expression.text.split(/[/|()^$]|\\b/).filter((word) => word.length > 2);
  const call = ref.unit.callOf(ref.id);
  const constructorArgument = call?.construct === true ? argumentId(call, 0) : undefined;
  const value = program.evaluate({ ...ref, id: constructorArgument ?? ref.id });
  if (value.is === 'constant') return [String(value.value)];
  return value.is === 'array' ? keywordsIn(program, value.ref.unit, value.ref.id) : [];
}
