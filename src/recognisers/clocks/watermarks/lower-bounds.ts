/** Whether a time is used to request only newer items: in a query, in the parameters of an API call, or in a filter over a list. */
import { search, sourcesOf } from '../../../link/dataflow/index.ts';
import {
  INCREMENTAL_READER,
  isChangeTime,
  isEventTime,
  LOWER_BOUND,
  QUERY_PARAMETER_AT_END,
  QUERY_PARAMETERS,
  READER,
  WRITER_OR_REPORTER,
} from '../../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentId,
  arrayElements,
  isAwaited,
  isDropped,
  literalAt,
  rootOf,
  usesOfValue,
  withoutSqlComments,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Use, ValueId } from '../../../link/ir/index.ts';
import { LOWER_BOUND_AT_END, SCHEDULED_STATE, subtractsMargin } from '../../../link/sql/index.ts';
import { callees, namesInChain, type Program } from '../../../link/values/index.ts';
import { fieldReadAt, type FieldRead, isFromClock } from '../../../models/clock/index.ts';
import { hasNoProjectCallee } from '../code/calls.ts';
import { assignedFieldsIn } from '../code/fields.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { hasWords, literalText, valueKind } from '../code/values.ts';
import { RELATIONAL_OPERATORS } from '../comparisons/in-code.ts';
import { queryConditionsIn } from '../comparisons/in-queries.ts';
import { isListElement } from '../storage/record-sources.ts';

/** How many characters before an interpolation are searched for a parameter or column name. */
const PREFIX_LENGTH = 120;

/** The globals that turn options into the query or body of a request. */
const ENCODERS = new Set(['URLSearchParams', 'JSON.stringify']);

/** Matches `{ updatedAt: { gt: time } }`, `api.list({ since: time })` and the other forms below. */
export function isLowerBoundOfRequest(program: Program, unit: FileUnit, time: ValueId): boolean {
  const boundsQuery = queryConditionsIn(program, unit).some(
    ({ value, isLowerBound, column, text = '' }) =>
      value === time &&
      !subtractsMargin(text, column) &&
      isLowerBound &&
      (isEventTime(column) || isChangeTime(column)) &&
      !isScheduledColumn(program, unit, column),
  );
  return boundsQuery || isAssignedAsSince(unit, time) || usesOfValue(unit, time).some((use) => isSentAsSince(program, unit, time, use));
}

/** Matches `status = 'scheduled' AND published_at <= now` in the file. Such a column is written ahead of time, so no row arrives late. */
function isScheduledColumn(program: Program, unit: FileUnit, column: string): boolean {
  return queryConditionsIn(program, unit).some(
    ({ column: queried, isLowerBound, text = '', value }) =>
      queried === column && !isLowerBound && SCHEDULED_STATE.test(text) && isFromClock(program, unit, value),
  );
}

function isSentAsSince(program: Program, unit: FileUnit, time: ValueId, use: Use): boolean {
  if (use.as === 'property') return isSinceOption(program, unit, use.key, use.by);
  if (use.as === 'part') return isInterpolatedAsSince(program, unit, time, use.by);
  if (use.as === 'element') return isImapSinceTerm(unit, use.by);
  if (use.as !== 'argument') return false;
  return (use.index === 1 && setsSinceParameter(unit, use.call)) || isIncrementalFetch(program, unit, use.call);
}

/** Matches `await api.search({ since: time })` and `new URLSearchParams({ since: time })`, but not a call that stores or logs it. */
function isSinceOption(program: Program, unit: FileUnit, key: string, options: ValueId): boolean {
  if (key !== 'from' && !hasWords(LOWER_BOUND, key)) return false;
  const call = requestTaking(program, unit, options);
  const name = unit.callName(call);
  // Reports and emails have a `from` too, so that key needs a call that is named like a read.
  if (call === undefined || (key === 'from' && !READER.test(name))) return false;
  return name === 'URLSearchParams' || (!isDropped(call) && !WRITER_OR_REPORTER.test(name));
}

/** The call that receives the options. A global such as `Promise.all` or `Object.assign` sends nothing, so its result is followed. */
function requestTaking(program: Program, unit: FileUnit, options: ValueId): CallEvent | undefined {
  const receiverOf = (id: ValueId): readonly CallEvent[] => [receivingCall(program, unit, id, { throughReturns: true }) ?? []].flat();
  const sendsNothing = (call: CallEvent): boolean =>
    callees(program, { unit, call }).some(
      (callee) => callee.is === 'builtin' && !callee.name.startsWith('.') && !ENCODERS.has(callee.name),
    );
  return search(receiverOf(options), { matches: (call) => !sendsNothing(call), next: ({ result }) => receiverOf(result) }).match;
}

/** Matches `url.searchParams.set('since', time)`. */
function setsSinceParameter(unit: FileUnit, call: CallEvent): boolean {
  return (
    ['set', 'append'].includes(unit.callName(call)) &&
    namesInChain(unit, call.callee).some((word) => QUERY_PARAMETERS.test(word)) &&
    hasWords(LOWER_BOUND, literalText(unit, argumentId(call, 0)) ?? '')
  );
}

/** Matches `await shop.listOrders(time)` and `await feed.changesSince(time)`. A project function is followed instead. */
function isIncrementalFetch(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return isAwaited(call) && INCREMENTAL_READER.test(unit.callName(call)) && hasNoProjectCallee(program, unit, call);
}

/** Matches `'/events?since=' + time`, `'after:' + time` and `'… WHERE updated_at > ' + time`, also as templates. */
function isInterpolatedAsSince(program: Program, unit: FileUnit, time: ValueId, string: ValueId): boolean {
  const prefix = textBefore(unit, time, string)?.slice(-PREFIX_LENGTH) ?? '';
  const [, urlParameter, searchOperator] = QUERY_PARAMETER_AT_END.exec(prefix) ?? [];
  if (hasWords(LOWER_BOUND, urlParameter ?? searchOperator ?? '')) return true;
  const column = LOWER_BOUND_AT_END.exec(prefix)?.[1] ?? '';
  return isEventTime(column) && !isScheduledColumn(program, unit, column);
}

function textBefore(unit: FileUnit, part: ValueId, string: ValueId): string | undefined {
  const value = unit.value(string);
  if (value?.kind === 'template') {
    const { quasis, parts } = withoutSqlComments(value);
    return quasis[parts.indexOf(part)];
  }
  return value?.kind === 'binary' && value.right === part ? literalText(unit, value.left) : undefined;
}

/** Matches `['SINCE', time]`. */
function isImapSinceTerm(unit: FileUnit, array: ValueId): boolean {
  const elements = arrayElements(unit, array);
  return elements?.length === 2 && literalAt(unit, elements[0]) === 'SINCE';
}

/** Matches `params.since = time`. `this.since = time` and `next.since = state.since` only keep the time. */
function isAssignedAsSince(unit: FileUnit, time: ValueId): boolean {
  return assignedFieldsIn(unit).some(
    ({ key, value, container }) =>
      value === time && hasWords(LOWER_BOUND, key) && key !== unit.identifier(time) && valueKind(unit, container) !== 'this',
  );
}

/** Matches `items.filter((item) => item.publishedAt > time)`, and `if (item.updatedAt <= time) continue` in a loop. */
export function isBoundOfListFilter(program: Program, unit: FileUnit, time: ValueId): boolean {
  return unit.index.comparisons.some(({ event: { left, right, operator } }) => {
    if ((left !== time && right !== time) || !RELATIONAL_OPERATORS.has(operator)) return false;
    const field = fieldReadAt(program, unit, left === time ? right : left);
    return field?.shifted === false && isEventTime(field.name) && isListElement(unit, field.record) && !isRunningExtreme(unit, time, field);
  });
}

/** `oldest` in `if (slot.usedAt < oldest) oldest = slot.usedAt`: it comes only from the same field of the same list, so it filters nothing. */
function isRunningExtreme(unit: FileUnit, time: ValueId, { name, record }: FieldRead): boolean {
  const element = unit.value(rootOf(unit.facts, record));
  if (element?.kind !== 'element') return false;
  const isOfList = (id: ValueId): boolean => sourcesOf(unit, id, { edges: [...ALIAS, 'member', 'element'] }).ids.includes(element.of);
  const reads = sourcesOf(unit, time, { edges: [...ALIAS, 'receiver', 'argument'] }).values.filter((value) => value.kind === 'member');
  return reads.length > 0 && reads.every(({ property, object }) => property === name && isOfList(object));
}
