/** Finds `try { await send(); } catch { await send(); }`. It needs no backoff or limit, so only a harmful write makes it a site. */
import { AMBIGUOUS_OUTCOME_ERROR } from '../../link/heuristics/index.ts';
import {
  atomsOf,
  contains,
  enclosing,
  isAwaited,
  isCatchClause,
  isExit,
  isRegion,
  isSameSyntax,
  literalMembers,
  literalProperty,
  locate,
  nodesIn,
  stepsIn,
} from '../../link/ir/index.ts';
import type { Atom, CallEvent, FileUnit, Node, TryRegion, ValueId } from '../../link/ir/index.ts';
import type { RetryConstruct, Unknown } from '../../link/program-facts.ts';
import { sitesAt } from '../../link/query/index.ts';
import { calleeText, type Program } from '../../link/values/index.ts';
import { hasWait } from '../../models/sleep/index.ts';
import { isPartOfLogging } from '../errors/index.ts';
import { errorsNamed, guardsAdmitOnly } from './conditions/admitted-errors.ts';
import { StatusEvaluator } from './conditions/status-evaluator.ts';
import { effectsOfCalls, isHarmful } from './effects/effects.ts';
import { withCallerKeys } from './effects/request-wrappers.ts';

const NOT_READ: Unknown = { kind: 'unknown', reason: 'there is only one more attempt' };

/** After no answer, or a server error, the first call may have been carried out. */
const UNCERTAIN_STATUSES = [undefined, 500];
const UNCERTAIN_OUTCOME = errorsNamed((word) => AMBIGUOUS_OUTCOME_ERROR.test(word));

export function secondTriesIn(program: Program, unit: FileUnit): readonly RetryConstruct[] {
  return sitesAt(unit, unit.facts.calls, (call): RetryConstruct[] => {
    const [region] = enclosing(unit, call)
      .filter(isCatchClause)
      .flatMap(({ region: one }) => (one.kind === 'try' && repeatsOnlyStep(program, unit, one, call) ? [one] : []));
    if (region === undefined || !UNCERTAIN_STATUSES.some((status) => followsFailure(program, unit, region, call, status))) return [];
    const effects = effectsOfCalls(program, [{ unit, call }], 'caller');
    const runs = withCallerKeys(program, unit, call.span[0], effects.runs);
    if (!runs.some(isHarmful)) return [];
    const site = { ...effects, runs, location: locate(unit, call.span), what: calleeText(unit, call), related: [] };
    const policy = { attempts: { kind: 'finite', count: 2, by: 'count' }, delay: NOT_READ, jitter: NOT_READ } as const;
    return [{ ...site, ...policy, form: 'helper', purpose: 'remote', lifetime: 'request', retries: 'all' }];
  });
}

/** A call that follows other work in the `try` is a clean-up, which the `catch` makes up for. */
function repeatsOnlyStep(program: Program, unit: FileUnit, { block }: TryRegion, second: CallEvent): boolean {
  const nodes = nodesIn(block);
  const first = nodes.filter((node) => node.kind === 'call').find(isAwaited);
  if (first?.arguments.length !== second.arguments.length || !isAlike(unit, first.callee, second.callee)) return false;
  const followsWork = nodes
    .filter(({ span }) => span[1] <= first.span[0])
    .some((node) => (node.kind === 'call' ? !isPartOfLogging(program, unit, node) : node.kind === 'await' || node.kind === 'throw'));
  return !followsWork && first.arguments.every(({ value }, at) => isAlike(unit, value, second.arguments[at]?.value));
}

/** Whether a failure with this status is seen to reach the second call. Any step but a test, a log or a wait may change what is sent. */
function followsFailure(program: Program, unit: FileUnit, region: TryRegion, second: CallEvent, status: number | undefined): boolean {
  const { body = [], parameter } = region.catch ?? {};
  const evaluator = new StatusEvaluator(program, status, (ref) => ref.unit === unit && ref.id === parameter);
  const holds = ({ value: id, truth }: Atom): boolean => {
    const test = unit.value(id);
    const outcome = evaluator.truthOf({ unit, id });
    if (typeof outcome === 'boolean') return outcome === truth;
    // `if (error instanceof ValidationError) throw error` lets every other error through.
    const excludesClass = !truth && test?.kind === 'binary' && test.operator === 'instanceof';
    return excludesClass || guardsAdmitOnly(program, UNCERTAIN_OUTCOME, { unit }, [{ value: id, truth }]);
  };
  const passes = ({ value, truth }: Atom): boolean => atomsOf(unit.facts, value, truth).every(holds);
  const testSpans = nodesIn(body).flatMap((node) => (node.kind === 'branch' ? [unit.value(node.test)?.span ?? node.span] : []));
  const isHarmless = (node: Node): boolean => {
    if (isRegion(node)) return node.kind === 'try' || node.kind === 'branch';
    if (contains(node.span, second.span) || testSpans.some((span) => contains(span, node.span))) return true;
    if (node.kind !== 'call') return node.kind !== 'write' && !isExit(node);
    const takesError = node.arguments.some(({ value }) => value === parameter);
    return isPartOfLogging(program, unit, node) || (!takesError && hasWait(program, { unit, id: node.result }));
  };
  return stepsIn(body).every(({ node, passed }) => {
    if (node === second) return passed.every(passes);
    if (node === undefined || node.span[0] >= second.span[0] || isHarmless(node)) return true;
    return passed.some(({ value, truth }) => passes({ value, truth: !truth }));
  });
}

function isAlike(unit: FileUnit, one: ValueId, other: ValueId | undefined): boolean {
  return isSameSyntax(unit, one, other, (a, b) => {
    const members = literalMembers(unit, a);
    if (members.length === 0 || members.length !== literalMembers(unit, b).length) return false;
    return members.every((member) => member.kind === 'property' && isAlike(unit, member.value, literalProperty(unit, b, member.key)));
  });
}
