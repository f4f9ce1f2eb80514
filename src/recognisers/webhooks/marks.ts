/** A mark is the row or key by which a handler recognises a delivery that it has seen. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import {
  BOOKKEEPING_NOUN,
  DEDUPLICATION_NAME,
  DELIVERY_ID,
  EVENT_RECORD,
  IN_PROGRESS_STATE,
  MARKING_COMMAND,
  PROGRESS_COLUMN,
  TEMPORARY_KEY_WORD,
  tokenise,
} from '../../link/heuristics/index.ts';
import { OPERATOR } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { tableKey } from '../../link/sql/index.ts';
import { valueName, type Program, type Ref } from '../../link/values/index.ts';
import {
  acceptsDuplicate,
  areDisjointKeys,
  argumentsAt,
  commitsApart,
  expectsDuplicates,
  functionNames,
  hasFreshTarget,
  insertedColumns,
  isClaim,
  isQueued,
  isRejectedAsDuplicate,
  isResultUsed,
  isWrite,
  normaliseColumnName,
  recordStops,
  runsOnFailure,
  separateClaimOf,
  type SideEffect,
} from '../../models/side-effects/index.ts';
import { guardOfValue } from './atomic-guard.ts';
import { valueMovedAt } from './moved-value.ts';
import { inStage, isEventRecord, isInCache, isInStore, runsBefore, sharesTable, type Step } from './work.ts';

/** The mark that keeps a redelivery from this write, if it commits apart from it. A failure of the write then leaves the mark. */
export function markApartFrom(program: Program, write: Step, steps: readonly Step[]): Step | undefined {
  const isApart = (mark: Step): boolean => mark !== write && commitsApart(program, mark, write);
  const named = marksAmong(program, steps).find(
    (mark) => runsBefore(mark, write) && !isOnMark(write, mark) && isApart(mark) && stopsAlone(program, mark, write, steps),
  );
  if (named !== undefined) return named;
  const claim = claimOfAddition(program, write, steps);
  return claim !== undefined && isApart(claim) ? claim : undefined;
}

/** Before a write that adds something, any claim serves as a mark, such as a payment's row or an order's status. */
export const claimOfAddition = defineQuery(
  (program: Program, write: Step, steps: readonly Step[]): Step | undefined => {
    if (valueMovedAt(program, write, false) !== undefined) {
      const guard = guardOfValue(program, write, steps);
      if (guard.kind === 'atomic') return guard.claim;
    }
    const claim = separateClaimOf(program, write, { effects: inStage(steps, write.stage), complete: false }, write.attempt);
    return steps.find((step) => step === claim);
  },
  // A handler's steps come with or without the commands of its pipelines.
  { variant: (_program, _write, steps) => steps.length },
);

/** The writes that add a row or key whose name says that it records deliveries. */
export const marksAmong = defineQuery((program: Program, steps: readonly Step[]): readonly Step[] =>
  steps.filter(
    (step) =>
      isWrite(step.effect) &&
      !runsOnFailure(step) &&
      (isInCache(step) ? isMarkKey(step) : isMarkRow(step)) &&
      !hasFreshTarget(program, step.effect, step.attempt),
  ),
);

function isMarkRow(step: Step): boolean {
  const { operation, statement, callee, resource } = step.effect;
  const adds = operation === 'insert' || statement.verb === 'insert' || ['upsert', 'set', 'findOrCreate'].includes(callee.name);
  // A row of `webhooks` is a subscription.
  return adds && !isQueued(step) && isEventRecord(step) && tableKey(resource.table ?? '') !== 'webhook';
}

function isMarkKey(step: Step): boolean {
  const { resource, callee } = step.effect;
  const key = resource.key?.pattern ?? '';
  const isNamed = EVENT_RECORD.test(key) || [key, ...functionNames(step)].some((name) => DEDUPLICATION_NAME.test(name ?? ''));
  const hasEventId = ({ unit, id }: Ref): boolean =>
    sourcesOf(unit, id, { edges: OPERATOR }).ids.some((part) => DELIVERY_ID.test(valueName(unit, part)));
  return (
    (isNamed || argumentsAt(step.effect.ref).slice(0, 1).some(hasEventId)) &&
    MARKING_COMMAND.test(callee.name) &&
    !tokenise(key).some((word) => TEMPORARY_KEY_WORD.test(word))
  );
}

/** Whether the step may read or change the mark's row or key. */
export function isOnMark(step: Step, mark: Step): boolean {
  if (isInCache(step) !== isInCache(mark) || !isInStore(step)) return false;
  if (!isInCache(mark)) return sharesTable(step, mark) && (isEventRecord(step) || step.effect.operation === 'delete');
  const [a, b] = [step.effect.resource.key, mark.effect.resource.key];
  return a === undefined || b === undefined || !areDisjointKeys(a, b);
}

/** The mark's existence stops a redelivery, whatever its status says. */
export function stopsAlone(program: Program, mark: Step, write: Step, steps: readonly Step[]): boolean {
  const { effect } = mark;
  // The branch for a duplicate may do the same work, if the row is unfinished.
  const isSameWrite = (other: SideEffect): boolean =>
    other.ref.call === write.effect.ref.call && other.statement.sql === write.effect.statement.sql;
  const stops = (check: Step): boolean =>
    steps
      .filter((step) => step === write || (isSameWrite(step.effect) && runsBefore(check, step)))
      .every((step) => recordStops(program, check, step) === 'yes');
  const hasKey = ({ effect: { resource } }: Step): boolean => !isInCache(mark) || resource.key?.pattern === effect.resource.key?.pattern;
  const lookups = steps.filter(
    (step) => step.effect.operation === 'read' && isOnMark(step, mark) && hasKey(step) && runsBefore(step, mark),
  );
  const findsNewMark = (lookup: Step): boolean =>
    progressTests(lookup.effect, mark, steps).every((column) => startsAsSelected(program, mark, lookup, column));
  if (lookups.length > 0) return lookups.some((lookup) => findsNewMark(lookup) && stops(lookup));
  // An upsert may take over a row that has failed.
  if (/\bdo\s+update\b/i.test(effect.statement.sql ?? '') || acceptsDuplicate(program, effect)) return false;
  const rejects = isInCache(mark) ? 'no' : isRejectedAsDuplicate(program, effect);
  const isUnique =
    rejects === 'yes' ||
    isClaim(program, effect) ||
    (rejects === 'maybe' && mark.path.some((ref) => expectsDuplicates(ref) || isResultUsed(program, ref)));
  return isUnique && stops(mark);
}

/** The columns in a query's filter that tell finished rows from the others: by their name, or because the handler updates them. */
export function progressTests({ statement, filter }: SideEffect, mark: Step, steps: readonly Step[]): readonly string[] {
  const updated = steps
    .filter((step) => step.effect.operation === 'overwrite' && runsBefore(mark, step) && isOnMark(step, mark))
    .flatMap(({ effect }) => effect.assignments);
  return [...statement.condition.map(({ name }) => normaliseColumnName(name)), ...filter.map(({ column }) => column)].filter(
    (name) => PROGRESS_COLUMN.test(name) || updated.some(({ column }) => normaliseColumnName(column) === name),
  );
}

/** The row is inserted as `processed`, which is what the lookup asks for. */
function startsAsSelected(program: Program, mark: Step, lookup: Step, column: string): boolean {
  const inserted = insertedColumns(program, mark.effect).find(({ name }) => normaliseColumnName(name) === column);
  const value = inserted?.value && program.evaluate(inserted.value);
  const state = value?.is === 'constant' ? value.value : /^'(\w+)'$/.exec(inserted?.expression ?? '')?.[1];
  const isKept = state !== undefined && !IN_PROGRESS_STATE.test(String(state));
  return (
    isKept &&
    lookup.effect.filter.some(
      (test) => test.column === column && test.operator === '=' && test.constants?.length === 1 && test.constants[0] === state,
    )
  );
}

/** Whether the event could be handled again from this write. An id with its type, status and time is not enough. */
export function mayKeepEvent(program: Program, step: Step): boolean {
  if (isQueued(step)) return true;
  if (isInCache(step) || !isEventRecord(step)) return false;
  const columns = insertedColumns(program, step.effect);
  return columns.length === 0 || columns.some(({ name }) => !BOOKKEEPING_NOUN.test(tokenise(name).at(-1) ?? ''));
}
