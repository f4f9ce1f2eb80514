/**
 * What does a checkpoint that has passed prove about a later write? One that changes data has decided between the holders. One that
 * only stores or tests the holder's token has not: the next holder can store its own right after it, unless a transaction keeps the
 * row locked until the write.
 *
 *     UPDATE accounts SET fence = $2 WHERE id = $1 AND fence <= $2;
 *     UPDATE accounts SET balance = $2 WHERE id = $1;                   -- not protected
 */
import { TIMESTAMP_COLUMN } from '../../../link/heuristics/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import {
  anyClaimStops,
  bestOf,
  columnTestsOf,
  connectionOf,
  connectionOfHold,
  isResolvedConnection,
  isTokenTest,
  namesHolder,
  normaliseColumnName,
  runsOn,
} from '../../../models/side-effects/index.ts';
import type { Claim, SideEffect, Stops } from '../../../models/side-effects/index.ts';
import { holdsAlong } from './row-lock.ts';
import type { Visit } from './visit-state.ts';

/** Whether the statement leaves its own condition true, and sets nothing but the holder's token and timestamps. */
export function onlyChecksHolder(program: Program, effect: SideEffect): boolean {
  const tests = columnTestsOf(program, effect);
  const tokens = tests.filter((test) => namesHolder(test.column) || isTokenTest(program, effect, test)).map(({ column }) => column);
  return (
    effect.operation === 'overwrite' &&
    effect.assignments.length > 0 &&
    tokens.length > 0 &&
    tests.every(({ stores }) => stores !== 'other') &&
    effect.assignments.every(({ column }) => tokens.includes(normaliseColumnName(column)) || TIMESTAMP_COLUMN.test(column))
  );
}

/** Whether the checkpoints keep a holder who has lost the lock from making this call, which `isStatement` if a database receives it. */
export function earlierCheckStops(visit: Visit, ref: CallRef, { isStatement }: { readonly isStatement: boolean }): Stops {
  const { program, checkpoints, callPath, stopsLateHolder } = visit;
  const path = [...callPath, ref];
  if (stopsLateHolder === 'no' && anyClaimStops(program, visit.possibleCheckpoints, path) !== 'no') return 'unknown';
  if (stopsLateHolder !== 'yes' || !checkpoints.some((claim) => isHolderCheck(visit, claim))) return stopsLateHolder;
  return bestOf(
    checkpoints.map((claim) => {
      const stops = anyClaimStops(program, [claim], path);
      return stops === 'yes' && isHolderCheck(visit, claim) ? keepsRowLocked(program, claim, path, isStatement) : stops;
    }),
  );
}

export function isHolderCheck({ holderChecks }: Visit, { path }: Claim): boolean {
  return path.some(({ call }) => holderChecks.has(call));
}

/** Whether the check and the last call of `later` are in one transaction. */
function keepsRowLocked(program: Program, { path }: Claim, later: readonly CallRef[], isStatement: boolean): Stops {
  const [check, write] = [path.at(-1), later.at(-1)];
  if (check === undefined || write === undefined) return 'unknown';
  const open = holdsAlong(program, later).filter(({ kind }) => kind === 'transaction');
  const shared = holdsAlong(program, path).filter((hold) =>
    open.some(({ at, ref }) => at.call === hold.at.call && ref.call === hold.ref.call),
  );
  const connections = (isStatement ? [check, write] : [check]).map((ref) => connectionOf(program, ref));
  if (shared.length === 0) return connections.every(isResolvedConnection) ? 'no' : 'unknown';
  return shared.some((hold) => connections.every((used) => runsOn(used, connectionOfHold(program, hold)) !== 'no')) ? 'yes' : 'no';
}
