/** The locks and claims behind a call. Each function is summarised once, however many paths lead to it. */
import { defineSummary } from '../../link/callgraph/index.ts';
import { defineQuery, limits } from '../../link/query/index.ts';
import { BEFORE_NOW, SESSION_CONTROL, setClauses, SKIPS_LOCKED_ROWS, TRIES_LOCK } from '../../link/sql/index.ts';
import { projectCallees, type Callee, type CallRef, type Program } from '../../link/values/index.ts';
import { awaitsUnresolved, callsRunNow } from '../../models/calls/index.ts';
import {
  calleesAt,
  claimOf,
  columnTestsOf,
  constant,
  isPopCommand,
  NOTHING,
  REJECTED,
  savesWithVersion,
  sideEffectOf,
} from '../../models/side-effects/index.ts';
import type { Claim, SideEffect } from '../../models/side-effects/index.ts';
import { isUnresolvedCallee } from '../../models/summaries/index.ts';
import { primitiveAt } from '../locks/index.ts';
import { differsPerReplica, insertsOwnKey } from './per-process-work.ts';

/** 'other-write' is a write or a broker call that is not known to be a claim. */
type Trait = 'claim' | 'other-write' | 'unresolved';

export const traits = defineSummary<readonly Trait[]>({
  edges: { calls: callsRunNow, callees: calleesAt },
  empty: [],
  join: (parts) => [...new Set(parts.flat())].sort(),
  ofCallee: (program, ref, callee, body) => {
    const effect = effectAt(program, ref, callee);
    if (primitiveAt(program, ref) !== undefined || (effect !== undefined && isClaim(program, effect))) return ['claim'];
    if (effect !== undefined) return effect.operation !== 'read' || effect.callee.library.category === 'broker' ? ['other-write'] : [];
    return isUnresolvedCallee(callee) && awaitsUnresolved(program, ref) ? ['unresolved'] : body;
  },
});

function effectAt(program: Program, ref: CallRef, callee: Callee): SideEffect | undefined {
  const effect = callee.is === 'operation' && callee.operation.is === 'remote-call' ? sideEffectOf(program, ref, callee) : undefined;
  return SESSION_CONTROL.test(effect?.statement.sql ?? '') ? undefined : effect;
}

/** Only one of several concurrent callers gets a positive result. */
export function isClaim(program: Program, effect: SideEffect): boolean {
  const { ref, guard, statement } = effect;
  if (primitiveAt(program, ref) !== undefined || isPopCommand(ref)) return true;
  return guard === 'version' || guard === 'unique-key' || SKIPS_LOCKED_ROWS.test(statement.sql ?? '') || advancesDueTime(program, effect);
}

/** `SET last_run = $1 WHERE last_run < $1`. With `<=`, or with `now()` on both sides, the next replica matches too. */
function advancesDueTime(program: Program, effect: SideEffect): boolean {
  const { sql } = effect.statement;
  if (effect.operation !== 'overwrite') return false;
  if (sql !== undefined && BEFORE_NOW.test(sql) && !setClauses(sql).some(({ value }) => value.includes('+'))) return false;
  return columnTestsOf(program, effect).some(({ relation, stores, operand }) => {
    if (relation !== 'below' || stores === 'nothing') return false;
    return stores === 'other' || (sql?.includes('<=') === false && !differsPerReplica(program, operand));
  });
}

/** The claims that a call makes, itself or through a few helpers, and that all replicas compete for. */
export const claimsOfCall: (program: Program, ref: CallRef, depth?: number) => readonly Claim[] = defineQuery(
  (program: Program, { unit, call }: CallRef, depth?: number): readonly Claim[] => {
    const ref = { unit, call };
    if (!traits.ofCall(program, ref).includes('claim')) return [];
    const claims = calleesAt(program, ref).flatMap((callee) => {
      if (callee.is !== 'function' || primitiveAt(program, ref) !== undefined) return directClaims(program, ref, callee);
      if (depth === limits.summaries.claimDepth) return [];
      const { fn } = callee;
      return callsRunNow(fn.unit, fn.function)
        .flatMap((inner) => claimsOfCall(program, { unit: fn.unit, call: inner }, (depth ?? 0) + 1))
        .map(({ path, miss }) => ({ path: [ref, ...path], miss }));
    });
    return claims.slice(0, limits.summaries.claimsPerCall).filter((claim) => !locksOwnKey(program, claim.path));
  },
  { key: (_program, { call }) => call, variant: (_program, _ref, depth) => depth ?? 0 },
);

function directClaims(program: Program, ref: CallRef, callee: Callee): readonly Claim[] {
  const effect = effectAt(program, ref, callee);
  const primitive = primitiveAt(program, ref);
  if (primitive?.counter === true) return [{ path: [ref], miss: SECOND_INCREMENT }];
  if (effect !== undefined) {
    if (savesOverRow(program, effect)) return [];
    const { sql } = effect.statement;
    // A blocking lock lets the replicas run one after the other.
    const waits =
      primitive !== undefined && primitive.row === undefined && sql !== undefined && !TRIES_LOCK.test(sql) && !SKIPS_LOCKED_ROWS.test(sql);
    const excludes = isClaim(program, effect) && !waits && !releasesRowsAtOnce(effect) && !insertsOwnKey(program, effect);
    return excludes ? [claimOf(program, { effect, hops: [] })] : [];
  }
  if (primitive === undefined || primitive.callback !== undefined) return [];
  // Lock libraries differ in whether `acquire` throws or returns nothing.
  const mayThrow = primitive.library.category === 'lock' && !ref.unit.callName(ref.call).startsWith('try');
  return (mayThrow ? [REJECTED, NOTHING] : [NOTHING]).map((miss) => ({ path: [ref], miss }));
}

const SECOND_INCREMENT = constant(2);

/** Saving a loaded entity updates its row on every replica, unless the ORM tests a version. */
function savesOverRow(program: Program, { ref, callee, repeated }: SideEffect): boolean {
  return callee.name === 'save' && repeated !== 'write' && !savesWithVersion(program, { ref, callee });
}

/** Sent to a pool, `SELECT … SKIP LOCKED` or a transaction's advisory lock ends with the statement. */
function releasesRowsAtOnce({ statement: { sql = '' }, callee: { on } }: SideEffect): boolean {
  const endsWithTransaction = /^\s*select\b/i.test(sql) && (SKIPS_LOCKED_ROWS.test(sql) || sql.includes('_xact_'));
  return endsWithTransaction && on?.kind === 'pool';
}

/** Whether the last call of the path locks a key that the calls before it make different for each replica. */
export function locksOwnKey(program: Program, path: readonly CallRef[]): boolean {
  const lock = path.reduce((caller, ref) => {
    const [fn] = projectCallees(program, caller);
    return { ...ref, frame: fn && program.frame(fn, caller) };
  });
  return differsPerReplica(program, primitiveAt(program, lock)?.key);
}
