/** Finds the updates that mark a waiting row as in progress. */
import { CLAIM_TIME_COLUMN, CLAIMED_STATE, STATE_SUFFIX, WORKING_STATE } from '../../link/heuristics/index.ts';
import { isBefore, locate, type FileUnit } from '../../link/ir/index.ts';
import type { ClaimSite, Location } from '../../link/program-facts.ts';
import { defineQuery, withLimitsAttributedTo } from '../../link/query/index.ts';
import { functionCalledBy } from '../../link/sql/index.ts';
import { calleeText, type CallRef, type Program } from '../../link/values/index.ts';
import { conditionalUpdateFor, normaliseColumnName, savedEntities, sessionHoldsAt } from '../../models/side-effects/index.ts';
import { endingsOf, fileMentions, holderTestOf, leaseAcquiredBy, rowStatementsIn, takeoverOf, usesOutcome } from '../locks/index.ts';
import {
  assignmentTo,
  isPoll,
  matchesClaimed,
  pathsTo,
  readsBehind,
  selectsByIdentity,
  statementsAfter,
  statementsIn,
} from '../tables/index.ts';
import type { Claim, TableStatement } from '../tables/index.ts';
import { raceOf } from './claim-races.ts';
import { recoveryOf } from './claim-recovery.ts';

export const claimsIn = defineQuery((program: Program, unit: FileUnit): readonly ClaimSite[] => {
  if (!fileMentions(unit, suggestsClaim)) return [];
  return statementsIn(program, unit).flatMap((statement) =>
    withLimitsAttributedTo(unit, (statement.via ?? statement.ref).call.span, () => {
      const claim = claimBy(program, statement);
      return claim === undefined ? [] : [siteOf(program, claim)];
    }),
  );
});

function suggestsClaim(text: string): boolean {
  if (!/rpc|ing|progress|flight|claim|locked|leased|reserved|\(/i.test(text)) return false;
  const isClaimWord = (word: string): boolean =>
    CLAIMED_STATE.test(word.replace(/^\w*?STAT(?:E|US)_/, '')) || CLAIM_TIME_COLUMN.test(normaliseColumnName(word));
  return text === 'rpc' || text.split(text.includes('=') ? /[^\w-]/ : "'").some(isClaimWord) || functionCalledBy(text) !== undefined;
}

function markOf({ operation, assignments, filter }: TableStatement): Pick<Claim, 'column' | 'state'> | undefined {
  if (operation === 'insert') return undefined;
  const written = assignments.map(({ column, constant }) => ({ column: normaliseColumnName(column), state: String(constant) }));
  const status = written.find(({ column, state }) => STATE_SUFFIX.test(column) && CLAIMED_STATE.test(state));
  const time = written.find(
    ({ column }) =>
      CLAIM_TIME_COLUMN.test(column) &&
      ['=', '<'].every((sign) => filter.some((test) => test.column === column && test.operator.startsWith(sign))),
  );
  return status ?? (time && { column: time.column, state: undefined });
}

function claimBy(program: Program, statement: TableStatement): Claim | undefined {
  const mark = markOf(statement);
  if (mark === undefined || (statement.sql !== undefined && statement.effect.statement.verb === 'insert')) return undefined;
  const { column, state = '' } = mark;
  const poll = [statement, ...readsBehind(program, statement)].find(
    (one) => ['', one.table].includes(statement.table) && isPoll(program, one),
  );
  const isTested = statement.filter.some((test) => test.column === column) && usesOutcome(program, statement.ref);
  if (poll === undefined && !(isTested && WORKING_STATE.test(state) && statement.via === undefined)) return undefined;
  const claim = { ...mark, statement, poll, table: (poll ?? statement).table };
  for (const path of poll === undefined ? [] : pathsTo(program, statement)) {
    const finishes = statementsAfter(program, path[0]).filter(({ statement: write, from }) =>
      isFinish(program, claim, { ...write, via: from }),
    );
    if (finishes.length > 0) return { ...claim, path, finishes };
  }
  // An update in bulk whose rows nobody takes, as when scheduled events begin, has no holder.
  return poll === statement && !usesOutcome(program, statement.ref) ? undefined : { ...claim, path: [], finishes: [] };
}

/** A write that ends the claim on one row, which no search for claimed rows has found. */
function isFinish(program: Program, claim: Omit<Claim, 'path' | 'finishes'>, write: TableStatement): boolean {
  const { table, column, poll } = claim;
  if (!['', table].includes(write.table) || write.operation === 'insert' || markOf(write) !== undefined) return false;
  if (write.operation !== 'delete' && assignmentTo(write, column) === undefined) return false;
  if (write.filter.length > 0 && !selectsByIdentity(write)) return false;
  return !readsBehind(program, write).some((read) => read.ref.call !== poll?.ref.call && matchesClaimed(claim, read) === 'yes');
}

const placeOf = ({ unit, call }: CallRef): Location => locate(unit, call.span);

function siteOf(program: Program, claim: Claim): ClaimSite {
  const { statement, table, column, state = assignmentTo(statement, column)?.column ?? column, poll } = claim;
  const { ref, via = ref } = statement;
  const marks = { table, column, states: claim.state === undefined ? [] : [claim.state.toLowerCase()], claims: [statement] };
  const rollback = rollbackOf(program, claim);
  const takeover = rollback === undefined ? takeoverOf(program, marks) : undefined;
  const recovery = rollback ?? takeover?.at ?? recoveryOf(program, claim);
  const isFenced = (write: TableStatement): boolean => holderTestOf(program, marks, write) === 'tested';
  const finishes = claim.finishes.map((one) => one.statement);
  const lateFinish = poll && takeover && (finishes.length > 0 ? finishes : endingsOf(program, marks)).find((one) => !isFenced(one));
  const row = rowStatementsIn(program, ref.unit).find((one) => one.ref.call === ref.call);
  const lease = row && leaseAcquiredBy(program, row);
  // A saved record is claimed from the assignment of its status on.
  const assigned = savedEntities(via)
    .flatMap((entity) => via.unit.writesTo(entity))
    .findLast(({ property, event }) => normaliseColumnName(String(property)) === column && isBefore(event, via.call));
  return {
    location: locate(via.unit, [(assigned?.event ?? via.call).span[0], via.call.span[1]]),
    callee: calleeText(via.unit, via.call),
    table,
    state,
    polledAt: poll && placeOf(poll.ref),
    recovery: typeof recovery === 'object' ? placeOf(recovery) : recovery,
    isLock: lease !== undefined && lease.holders !== 'one',
    race: raceOf(program, claim),
    methodChange: conditionalUpdateFor(statement.effect),
    lateFinish: lateFinish && placeOf(lateFinish.ref),
    isFenced: poll !== undefined && finishes.length > 0 && finishes.every(isFenced),
  };
}

/** A crash undoes a claim whose transaction lasts until the finishing write. */
function rollbackOf(program: Program, { path: [start], finishes }: Claim): CallRef | undefined {
  const transactionsAt = (at: CallRef): readonly CallRef[] =>
    sessionHoldsAt(program, at).flatMap(({ kind, ref }) => (kind === 'transaction' ? ref : []));
  const atFinish = finishes.flatMap(({ from }) => transactionsAt(from));
  return start && transactionsAt(start).find(({ call }) => atFinish.some((one) => one.call === call));
}
