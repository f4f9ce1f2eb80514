/** Which steps of a webhook are the reason for it, and which only tell someone. */
import { PAID_STATE, PLAN_COLUMN, PURCHASE_TABLE, READING_PROCEDURE, tokenise } from '../../link/heuristics/index.ts';
import { enclosingTries, nodesIn } from '../../link/ir/index.ts';
import type { WebhookSite } from '../../link/program-facts.ts';
import { calleeOf, textOf, type CallRef, type Program } from '../../link/values/index.ts';
import { awaitsUnresolved } from '../../models/calls/index.ts';
import { runsForPaidEvent } from '../../models/entries/senders/index.ts';
import { isPaymentTable, isStatistic } from '../../models/money/index.ts';
import {
  databaseFunctionOf,
  isLogTable,
  isResultUsed,
  isWrite,
  purposeOf,
  runsOnFailure,
  stakeOf,
  tableNameOf,
} from '../../models/side-effects/index.ts';
import type { FailureHandler } from '../errors/index.ts';
import { paidNumberAt, valueMovedAt } from './moved-value.ts';
import { isEventRecord, isInCache, isInStore, type Step } from './work.ts';

/** It moves a value, writes a payment, order or subscription, or updates a row to a paid state or a plan. */
export function settlesPayment(program: Program, step: Step): boolean {
  const { effect } = step;
  if (!isInStore(step) || isEventRecord(step) || effect.operation === 'delete') return false;
  const { kind, movesValue } = stakeOf(program, step);
  if (kind === 'message' || kind === 'incidental') return false;
  if (movesValue === true || valueMovedAt(program, step, false) !== undefined) return true;
  if (callsFunctionForPayment(program, step)) return true;
  if (paidNumberAt(program, step) !== undefined && runsForPaidEvent(program, step.path)) return true;
  const table = tableNameOf(effect) ?? '';
  if (isPaymentTable(table) || PURCHASE_TABLE.test(tokenise(table).join(' '))) return true;
  // A new row in another table, such as a history, only describes the change.
  if (kind === 'creation') return false;
  return effect.assignments.some(
    ({ column, values }) =>
      PLAN_COLUMN.test(tokenise(column).join(' ')) ||
      values.some(({ unit, id }) => PAID_STATE.test(textOf(unit.value(id)) ?? unit.identifier(id) ?? '')),
  );
}

/** Under a paid event, a database function does the payment's work, unless it is named like a read or a statistic. */
export function callsFunctionForPayment(program: Program, step: Step): boolean {
  const name = databaseFunctionOf(program, step.effect);
  if (name === undefined || READING_PROCEDURE.test(name) || isStatistic(name) || isLogTable(name)) return false;
  return runsForPaidEvent(program, step.path);
}

/** `covered` are the writes whose failure ends in the handler. */
export function coversOnlyNotices(program: Program, handler: FailureHandler, covered: readonly Step[]): boolean {
  return covered.every((step) => stakeOf(program, step).kind === 'message') && !coversUnresolvedWork(program, handler, covered);
}

/** An unresolved call that is awaited for its effect, in the same `try` as one of these writes, may be other work. */
export function coversUnresolvedWork(program: Program, handler: FailureHandler, covered: readonly Step[]): boolean {
  const isOtherWork = (ref: CallRef): boolean =>
    calleeOf(program, ref).is !== 'function' && awaitsUnresolved(program, ref) && !isResultUsed(program, ref);
  return covered
    .flatMap(({ path }) => path.filter(({ unit }) => unit === handler.unit))
    .some((ref) =>
      enclosingTries(ref.unit, ref.call)
        .filter((region) => region.catch?.span[0] === handler.span[0])
        .flatMap(({ block }) => nodesIn(block))
        .some((call) => call.kind === 'call' && isOtherWork({ ...ref, call })),
    );
}

/** A post to a chat has the stake of an alert, but may be a bot's reply. A row of notifications is not sent, and can share a transaction. */
export function isSentMessage(program: Program, step: Step): boolean {
  const { ref, callee, operation } = step.effect;
  if (operation === 'read' || isInStore(step) || runsOnFailure(step)) return false;
  const { kind } = stakeOf(program, step);
  return kind === 'message' || (kind === 'incidental' && operation === 'send' && purposeOf(program, ref, callee) !== 'telemetry');
}

export function messageAmong(program: Program, steps: readonly Step[]): WebhookSite['sendsMessage'] {
  const others = steps.filter((step) => !isSentMessage(program, step));
  if (others.length === steps.length) return undefined;
  return others.some((step) => isWork(program, step)) ? 'beside-writes' : 'alone';
}

export function isWork(program: Program, step: Step): boolean {
  if (!isWrite(step.effect) && valueMovedAt(program, step, false) === undefined) return false;
  return !runsOnFailure(step) && !isInCache(step) && stakeOf(program, step).kind !== 'incidental';
}
