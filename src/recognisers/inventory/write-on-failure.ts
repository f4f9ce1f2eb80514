/** A remote write whose failure, which may be a timeout after a success, leads to another write. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { COMPENSATING_CALL, READING_FUNCTION } from '../../link/heuristics/index.ts';
import { contains, enclosing, endsAfter, EXPRESSION, guardsUpTo, isCatchClause, isInCatch } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../link/ir/index.ts';
import type { Program } from '../../link/values/index.ts';
import { functionNames, isNonIdempotent, isPayment, isPostgrestQuery, pathOf } from '../../models/side-effects/index.ts';
import { followFailure, type FailureFlow } from '../errors/index.ts';
import { quoted, serviceShown } from './names.ts';
import { partsOf } from './parts.ts';
import { compareImportance } from './rank.ts';
import type { Row } from './row.ts';
import type { Host, ServedCode } from './served-code.ts';
import { highest, isAboutMoney } from './stakes.ts';
import { at, onlyAsks, writes, type Step } from './steps.ts';
import { tableShown } from './tables.ts';
import { isQueued, stakesOfWrite } from './write-stakes.ts';

/** The failures of only this many writes of a function are followed. */
const MAX_REQUESTS = 12;

export function writesOnFailureIn(program: Program, unit: FileUnit, code: ServedCode): readonly Row[] {
  return code.hostsIn(unit).flatMap((host) => {
    const written = host.steps().filter(({ effect }) => writes(effect));
    const conditional = written.filter(({ site: { call } }) => call.function !== host.fn.id || enclosing(unit, call).length > 0);
    const reactions = conditional.filter((step) => isCompensation(program, step));
    if (reactions.length === 0) return [];
    // A statement that fails is seldom applied, so it counts only where a payment follows.
    const hasPayment = reactions.some(({ effect }) => isPayment(program, effect));
    return written
      .filter((step) => (hasPayment || !isStoreWrite(step)) && !pathOf(step).some((ref) => isInCatch(ref.unit, ref.call)))
      .filter((step) => !isLookup(program, step) && !onlyAsks(program, step))
      .map((step) => ({ step, stakes: stakesOfWrite(program, step), weight: -step.hops.length }))
      .filter(({ stakes }) => stakes !== 'incidental')
      .sort(compareImportance)
      .slice(0, MAX_REQUESTS)
      .flatMap(({ step }) => rowsOf(program, host, step, reactions));
  });
}

/** A request behind a function that is named for reading, such as the POST that fetches its token. */
function isLookup(program: Program, step: Step): boolean {
  const { site, effect } = step;
  return (
    effect.operation === 'send' &&
    READING_FUNCTION.test(site.unit.callName(site.call)) &&
    !isNonIdempotent(program, effect.ref, effect.callee, functionNames(step))
  );
}

function isStoreWrite({ effect: { callee } }: Step): boolean {
  return ['database', 'cache', 'lock', 'coordination'].includes(callee.library.category) || isPostgrestQuery(callee);
}

/** A row, a payment, or a call that is named for undoing. A log row, a message or a released lock is none. */
function isCompensation(program: Program, step: Step): boolean {
  const stakes = stakesOfWrite(program, step);
  if (stakes === 'incidental' || stakes === 'notification') return false;
  const { unit, call } = step.site;
  const isRow = step.effect.callee.library.category === 'database' || isPostgrestQuery(step.effect.callee);
  return isRow || isPayment(program, step.effect) || COMPENSATING_CALL.test(unit.callName(call));
}

function rowsOf(program: Program, host: Host, request: Step, candidates: readonly Step[]): readonly Row[] {
  const later = candidates.filter(
    ({ site, effect }) =>
      endsAfter(site.call, request.site.call) &&
      effect.ref.call !== request.effect.ref.call &&
      (!isStoreWrite(request) || isPayment(program, effect)),
  );
  if (later.length === 0) return [];
  const path = pathOf(request);
  const flow = followFailure(program, path.slice(path.indexOf(request.site)), host.fn.id);
  const certainty = new Map(flow.steps.filter(({ isReaction }) => isReaction).map(({ node, isCertain }) => [node, isCertain]));
  return later.flatMap((reaction): readonly Row[] => {
    const { call } = reaction.site;
    const isCertain = certainty.get(call);
    if (isCertain === undefined || !runsOnlyOnFailure(host, request.site.call, call, flow, isCertain)) return [];
    const [sent, written] = [stakesOfWrite(program, request), stakesOfWrite(program, reaction)];
    const { ref, callee } = request.effect;
    // Many POSTs only ask a question.
    const hasEffect =
      sent !== 'data' ||
      isQueued(request) ||
      request.effect.operation !== 'send' ||
      isNonIdempotent(program, ref, callee, functionNames(request));
    if (!hasEffect && written !== 'money' && !isAboutMoney(host)) return [];
    const [table, failed] = [tableShown(program, reaction.effect), tableShown(program, request.effect)];
    const what = failed === undefined ? quoted(serviceShown(request)) : `writing ${quoted(failed)}`;
    const isSure = isCertain && reaction.hops.length === 0;
    const verb = table === undefined ? 'call' : 'write';
    return [
      {
        kind: 'write-on-failure',
        text: `If ${what} succeeds but its reply is lost, ${quoted(host.name)} sees a failure and ${isSure ? `${verb}s` : `can ${verb}`} ${quoted(table ?? serviceShown(reaction))}.`,
        location: at(reaction.site),
        also: [at(request.site), at(request.effect.ref), at(reaction.effect.ref)],
        parts: [...partsOf(reaction, 'after a failure'), ...partsOf(request, 'may have succeeded')],
        owner: host.fn,
        stakes: sent === 'notification' && written !== 'money' ? sent : highest([sent, written]),
        weight:
          (isPayment(program, request.effect) ? 8 : 0) +
          (written === 'money' ? 4 : 0) +
          (isAboutMoney(host) ? 2 : 0) -
          (request.hops.length + reaction.hops.length) / 4,
      },
    ];
  });
}

/**
 * The call is in a handler that does not tell one error from another, or under a test that the failure decides. A write that stores
 * either outcome is neither.
 */
function runsOnlyOnFailure(
  { unit, fn }: Host,
  request: CallEvent,
  call: CallEvent,
  { handlers }: FailureFlow,
  isCertain: boolean,
): boolean {
  const guards = guardsUpTo(unit, call, fn.id);
  const handler = handlers.find((one) => one.unit === unit && contains(one.span, call.span));
  if (handler === undefined) {
    const shared = new Set(enclosing(unit, request).map(({ region }) => region));
    // The test reads the result, or a flag that the handler may have set.
    const testsOutcome = (test: ValueId): boolean =>
      flowsFrom(unit, test, { edges: EXPRESSION, matches: ({ kind }, id) => id === request.result || kind === 'merge' }).found;
    return (
      isCertain && enclosing(unit, call).some(({ region }) => region.kind === 'branch' && !shared.has(region) && testsOutcome(region.test))
    );
  }
  const errors = [
    ...enclosing(unit, call).flatMap((one) => (isCatchClause(one) && one.region.kind === 'try' ? one.region.catch?.parameter : undefined)),
    handler.callbackSpan && unit.function(call.function)?.parameters[0]?.value,
  ];
  return (
    isCertain || !guards.some(({ test }) => flowsFrom(unit, test, { edges: EXPRESSION, matches: (_, id) => errors.includes(id) }).found)
  );
}
