/** A subscription that is deleted or marked as ended, although the call that cancels it has failed. */
import { commentsIn } from '../../base/inert-text.ts';
import { factsOf } from '../../link/callgraph/index.ts';
import { flowsFrom, Mentions } from '../../link/dataflow/index.ts';
import {
  ACCEPTED_FAILURE,
  BILLING_TEXT,
  CANCELLATION_TEXT,
  CANCELLING_REQUEST,
  CANCELS_SUBSCRIPTION,
} from '../../link/heuristics/index.ts';
import { CANCELLING_ADDRESS, DISPOSABLE_DATA, ENDED_COLUMN, NEVER_RETURNS, SUBSCRIBER_TABLE } from '../../link/heuristics/index.ts';
import { GOING_ON_COMMENT, PENDING_WORK_TABLE, REMOVES_SUBSCRIBER, SUBSCRIPTION_ID, UNBILLED_STATE } from '../../link/heuristics/index.ts';
import {
  argumentIds,
  callsWithin,
  chainOf,
  conditionsKnownAt,
  CONTENTS,
  equalitiesOf,
  functionLiteral,
  isAwaited,
  isDropped,
} from '../../link/ir/index.ts';
import { isInCatchOrFinally, isSameSyntax, literalProperties, nearestFunctionName } from '../../link/ir/index.ts';
import type { Atom, CallEvent, FileUnit, ValueId } from '../../link/ir/index.ts';
import type { FailedCancellation } from '../../link/program-facts.ts';
import { defineQuery, sitesAt } from '../../link/query/index.ts';
import { calleeOf, callees, calleeText, codeOfFile, mayMention, namedCall, textOfFile, valueName } from '../../link/values/index.ts';
import type { CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import { isExitCall } from '../../models/calls/index.ts';
import {
  addressText,
  isLogTable,
  isQueued,
  sideEffectsAt,
  stakeOf,
  tableNameOf,
  type SideEffect,
} from '../../models/side-effects/index.ts';
import { cancellationAt, followOutages, type FailureFlow } from '../errors/index.ts';
import { isStoreWrite, hostIdOf, at, stepsOf, writes, type Step } from '../served/index.ts';

/** The calls that lead to a cancellation, which is the last. */
type Path = readonly CallRef[];

const MAX_HOPS = 4;
/** Enough for a comment above an `if` and a `try`. */
const COMMENT_LINES = 6;

/** Each is in the function that writes, so it needs only the file's imports, and none of its callers. */
export function failedCancellationsIn(program: Program, unit: FileUnit): readonly FailedCancellation[] {
  if (!mentionsCancelling(program, unit)) return [];
  const sites = sitesAt(unit, unit.facts.calls, (call) => {
    const isReportedInHelper = (path: Path): boolean => path.some((_, hop) => hop > 0 && sitesOf(program, path.slice(hop)).length > 0);
    const paths = pathsFrom(program, { unit, call }, false, 0).filter((path) => path.some((ref) => mentionsBilling(program, ref.unit)));
    return paths.flatMap((path) => (isReportedInHelper(path) ? [] : sitesOf(program, path))).slice(0, 1);
  });
  // One handler often guards both "cancel now" and "cancel at the period's end".
  return sites.filter(
    ({ handlerEnds: [end] }, index) => end === undefined || index === sites.findIndex((one) => one.handlerEnds[0] === end),
  );
}

function textMatches(pattern: Pick<RegExp, 'test'>): (program: Program, unit: FileUnit) => boolean {
  return defineQuery((program: Program, { path }: FileUnit) => mayMention(program, path, pattern));
}

const mentionsCancelling = textMatches(CANCELLATION_TEXT);
const mentionsBilling = textMatches(BILLING_TEXT);

/** With `isRequest`, a caller has shown that the HTTP request of this helper cancels. */
function pathsFrom(program: Program, ref: CallRef, isRequest: boolean, depth: number): readonly Path[] {
  const { call } = ref;
  if (call.construct || (isInCatchOrFinally(ref) && !repeatsCancellation(program, ref))) return [];
  if (cancellationAt(program, ref) !== undefined) return [[ref]];
  const cancels = isRequest || asksToCancel(program, ref);
  if (cancels && sideEffectsAt(program, ref).some(({ callee, operation }) => callee.library.category === 'http' && operation !== 'read'))
    return [[ref]];
  if (depth >= MAX_HOPS) return [];
  const inner = callees(program, ref).flatMap((one) => (one.is === 'function' ? pathsIn(program, one.fn, cancels, depth + 1) : []));
  return inner.map((path) => [ref, ...path]);
}

/** The address shows it. In a function that is named for cancelling, less is enough. */
function asksToCancel(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const address = addressText(program, ref);
  if (!CANCELS_SUBSCRIPTION.test(nearestFunctionName(unit, call.function) ?? '')) return CANCELLING_ADDRESS.test(address);
  return CANCELLING_REQUEST.test(address) || CANCELLING_REQUEST.test(codeOfFile(program, unit.path, call.span));
}

/** An earlier call of the function cancels the same subscription. Only the last attempt is judged. */
function repeatsCancellation(program: Program, { unit, call }: CallRef, among?: readonly CallEvent[]): boolean {
  const cancels = (one: CallEvent): boolean => cancellationAt(program, { unit, call: one }) !== undefined;
  const isEarlier = (one: CallEvent): boolean =>
    one.span[1] < call.span[0] && isSameSyntax(unit, argumentIds(one)[0], argumentIds(call)[0]);
  return cancels(call) && (among ?? callsWithin(unit, call.function)).some((one) => isEarlier(one) && cancels(one));
}

/** One path to each cancellation. It recurses only with a greater `depth`, so a cycle ends at the limit. */
const pathsIn = defineQuery(
  (program: Program, { unit, function: id }: FunctionValue, isRequest: boolean, depth: number): readonly Path[] => {
    if (!isRequest && !mentionsCancelling(program, unit)) return [];
    const paths = callsWithin(unit, id).flatMap((call) => pathsFrom(program, { unit, call }, isRequest, depth));
    return [...new Map(paths.map((path) => [path.at(-1)?.call, path])).values()];
  },
  { key: (_program, fn) => factsOf(fn) ?? fn.unit, variant: (_program, _fn, isRequest, depth) => [isRequest, depth].join() },
);

function sitesOf(program: Program, path: Path): readonly FailedCancellation[] {
  const [site] = path;
  if (site === undefined) return [];
  const { unit } = site;
  const host = hostIdOf(unit, site.call.function);
  const own = callsWithin(unit, host);
  const { resolvesWithError = false } = cancellationAt(program, path.at(-1) ?? site) ?? {};
  return followOutages(program, path, host, resolvesWithError).flatMap((flow) => {
    const later = callsDespite(program, site, own, flow).filter((call) => !excludeEachOther(unit, site.call, call));
    const forgetting = later.filter((call) => forgets(program, { unit, call }, site));
    const write = forgetting.findLast((call) => CANCELLATION_TEXT.test(calleeText(unit, call))) ?? forgetting.at(-1);
    if (write === undefined || !flow.isAwaited || isTakenUp(program, flow, site) || leavesToJob(program, site, own)) return [];
    const handlerEnds = flow.handlers.filter((one) => one.unit === unit).map(({ span, callbackSpan = span }) => callbackSpan[1]);
    return { ...namedCall(site), handlerEnds, write: at({ unit, call: write }), isMeant: isMeant(program, flow, site) };
  });
}

/** The function's calls that run after the failure without depending on it, also in a callback such as a transaction's. */
function callsDespite(program: Program, site: CallRef, own: readonly CallEvent[], { steps }: FailureFlow): readonly CallEvent[] {
  const { unit } = site;
  const certain = new Set(steps.filter(({ isCertain }) => isCertain).map(({ node }) => node));
  const reactions = new Set(steps.filter(({ isReaction }) => isReaction).map(({ node }) => node));
  const inCallbacks = (call: CallEvent): readonly CallEvent[] =>
    argumentIds(call).flatMap((id) => functionLiteral(unit, id)?.body.filter((node) => node.kind === 'call') ?? []);
  return own
    .filter(
      (call) => certain.has(call) && (clearsId({ unit, call }, site) || !chainOf(program, unit, call).some((link) => reactions.has(link))),
    )
    .flatMap((call) => [call, ...inCallbacks(call).filter((inner) => conditionsKnownAt(unit, inner).length === 0)]);
}

/** One runs under `type === A` and the other under `type === B`, or one under a test and the other under its opposite. */
function excludeEachOther(unit: FileUnit, first: CallEvent, second: CallEvent): boolean {
  const contradict = (a: Atom, b: Atom): boolean => {
    if (isSameSyntax(unit, a.value, b.value)) return a.truth !== b.truth;
    const pairs = equalitiesOf(unit.facts, a.value, a.truth).flatMap((x) =>
      equalitiesOf(unit.facts, b.value, b.truth).map((y) => ({ x, y })),
    );
    return pairs.length > 0 && pairs.every(({ x, y }) => isSameSyntax(unit, x.subject, y.subject) && !isSameSyntax(unit, x.label, y.label));
  };
  return conditionsKnownAt(unit, first).some((a) => conditionsKnownAt(unit, second).some((b) => contradict(a, b)));
}

function writesOf(program: Program, { unit, call }: CallRef): readonly Step[] {
  return stepsOf(program, unit, new Set([call])).filter((step) => writes(step.effect) && stakeOf(program, step).kind !== 'incidental');
}

/** The call is given `subscriptionId: null`, and keeps the id in no other field. Even in a handler, that takes nothing up. */
function clearsId({ unit, call }: CallRef, site: CallRef): boolean {
  const given = unit === site.unit ? argumentIds(call).flatMap((id) => literalProperties(unit, id)) : [];
  const fields = given.flatMap((one) => (one.key === 'where' ? [] : [one, ...literalProperties(unit, one.value)]));
  const isCleared = fields.some(({ key, value }) => {
    const stored = unit.value(value);
    return SUBSCRIPTION_ID.test(key) && stored?.kind === 'constant' && stored.value === null;
  });
  return (
    isCleared &&
    !fields.some(({ value }) => SUBSCRIPTION_ID.test(valueName(unit, value)) || isSameSyntax(unit, value, argumentIds(site.call)[0]))
  );
}

function forgets(program: Program, ref: CallRef, site: CallRef): boolean {
  const { unit, call } = ref;
  if (!isDropped(call) && REMOVES_SUBSCRIBER.test(calleeText(unit, call))) return true;
  if (argumentIds(call).some((id) => functionLiteral(unit, id) !== undefined)) return false;
  const batch = unit.methodName(call) === 'batch' ? codeOfFile(program, unit.path, call.span) : undefined;
  if (batch?.match(/DELETE FROM \w+/gi)?.some((sql) => SUBSCRIBER_TABLE.test(sql) && !DISPOSABLE_DATA.test(sql))) return true;
  const stored = writesOf(program, ref).filter((step) => isStoreWrite(step) && step.effect.callee.library.category !== 'cache');
  return stored.length > 0 && (clearsId(ref, site) || stored.every(({ effect }) => endsRecord(effect, site)));
}

function endsRecord(effect: SideEffect, { unit, call }: CallRef): boolean {
  const isOtherData = effect.callee.name.endsWith('Many') && !SUBSCRIBER_TABLE.test(tableNameOf(effect) ?? '');
  if (effect.operation === 'insert' || isOtherData) return false;
  if (effect.operation === 'delete') return !DISPOSABLE_DATA.test(tableNameOf(effect) ?? '');
  const storedId = argumentIds(call).find((id) => unit.value(id)?.kind === 'member' && SUBSCRIPTION_ID.test(valueName(unit, id)));
  const isBeside = effect.ref.unit === unit && effect.ref.call.function === call.function;
  return effect.assignments.some(({ column, constant, values: [value] }) => {
    const isAnotherId = storedId !== undefined && isBeside && value !== undefined && !isSameSyntax(unit, value.id, storedId);
    if (SUBSCRIPTION_ID.test(column)) return constant === null || isAnotherId;
    return ENDED_COLUMN.test(column)
      ? constant !== false && constant !== null
      : typeof constant === 'string' && UNBILLED_STATE.test(constant);
  });
}

/** The failure is stored, queued or given to unread code; or the provider is asked again, or deletes the whole customer. */
function isTakenUp(program: Program, { steps, undecided }: FailureFlow, site: CallRef): boolean {
  return steps.some(({ unit, node: call, isReaction, isOptional }) => {
    if (call.kind !== 'call') return false;
    const ref = { unit, call };
    const isUnread = isAwaited(call) && call.arguments.length > 0 && !['function', 'operation'].includes(calleeOf(program, ref).is);
    if (isReaction && (isExitCall(program, ref) || NEVER_RETURNS.test(calleeText(unit, call)))) return true;
    if (isReaction && !clearsId(ref, site) && (isUnread || writesOf(program, ref).length > 0)) return true;
    if (!isOptional && unit === site.unit && repeatsCancellation(program, ref, [site.call])) return true;
    if (
      pathsFrom(program, ref, false, 0)
        .flat()
        .some((one) => cancellationAt(program, one)?.endsAll)
    )
      return true;
    const result = new Mentions(unit, [call.result]);
    const isTested = undecided.some(
      (test) => test.unit === unit && result.in(test.region.kind === 'branch' ? test.region.test : test.region.subject),
    );
    const asksProvider = ({ effect: { operation, callee } }: Step): boolean =>
      operation === 'read' && ['vendor', 'http'].includes(callee.library.category) && callee.library.postgrest === undefined;
    return isTested && stepsOf(program, unit, new Set([call])).some(asksProvider);
  });
}

/** Whatever the outcome, the function inserts pending work, or inserts or queues the subscription's id. */
function leavesToJob(program: Program, site: CallRef, own: readonly CallEvent[]): boolean {
  const { unit, call } = site;
  const ids = argumentIds(call).filter((id) => cancellationAt(program, site) !== undefined || SUBSCRIPTION_ID.test(valueName(unit, id)));
  const holdsId = (given: ValueId): boolean =>
    flowsFrom(unit, given, { edges: CONTENTS, matches: (_, id) => isSameSyntax(unit, id, ids[0]) }).found;
  return stepsOf(program, unit, new Set(own.filter((one) => one !== call))).some((step) => {
    const table = tableNameOf(step.effect) ?? '';
    const inserts = step.effect.operation === 'insert' || (step.effect.callee.name === 'upsert' && !endsRecord(step.effect, site));
    const isKept = isQueued(step) || (isStoreWrite(step) && inserts && !isLogTable(table));
    return isKept && (PENDING_WORK_TABLE.test(table) || argumentIds(step.site.call).some(holdsId));
  });
}

/** A comment in a handler says to go on, or one above the call accepts its failure. */
function isMeant(program: Program, { handlers }: FailureFlow, site: CallRef): boolean {
  const above = textOfFile(program, site.unit.path)?.slice(0, site.call.span[0]).split('\n').slice(-COMMENT_LINES) ?? [];
  const within = handlers.map(({ unit, span }) => textOfFile(program, unit.path)?.slice(...span) ?? '');
  return (
    within.flatMap(commentsIn).some((comment) => GOING_ON_COMMENT.test(comment)) ||
    commentsIn(above.join('\n')).some((comment) => ACCEPTED_FAILURE.test(comment))
  );
}
