/** Whether a side effect is harmful when it is repeated. Retries, redeliveries, webhooks, schedules and hotspots all ask here. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { ALIAS } from '../../link/ir/index.ts';
import { isDeclaredWrite, isPatch, namesInExpression, type Program } from '../../link/values/index.ts';
import { keyBesideEmbeddedIds } from './idempotency/embedded-ids.ts';
import { hasFreshTarget } from './idempotency/fresh-target.ts';
import { assessIdempotencyKey } from './idempotency/idempotency.ts';
import { assessKeyValue, type KeyAssessment } from './idempotency/key-value.ts';
import { recordedIds } from './idempotency/row-key.ts';
import { addsVariableStep, patchAdds } from './requests/additive-writes.ts';
import type { Attempt } from './requests/fresh-values.ts';
import { isNonIdempotent, isPaymentOrMessage, type Names } from './requests/non-idempotent.ts';
import { safeEffectByProcedureName } from './requests/procedure.ts';
import { addressText, hasSafeToRepeatUrl, isHarmlessByName } from './requests/safe-posts.ts';
import { isReadModifyWrite, partsOfEffect, type SideEffect } from './side-effect.ts';
import { costsMoney } from './stake.ts';
import { earlierReadOf } from './statements/earlier-read.ts';
import { isVersionedOverwrite } from './statements/operation.ts';
import type { StatementColumn } from './statements/statement.ts';
import { isRowStore } from './statements/store.ts';

export interface RepeatHarm {
  /**
   * 'write': it takes effect again. 'keyed': it would, but the receiver gets the same idempotency key.
   * 'retargeted': it is an upsert or PUT, but each run computes the id anew, at random or from the clock.
   * 'recomputed': it stores a value computed from a read, so a later run builds on the first one.
   * 'versioned': the same, but of two runs that share a read or overlap, the store accepts only one.
   */
  readonly outcome: 'read' | 'idempotent' | 'unknown' | 'write' | 'keyed' | 'retargeted' | 'recomputed' | 'versioned';
  /** It is known to create, send or add something. Otherwise only its form, such as POST, suggests a second effect. */
  readonly adds?: boolean;
  /** The key of a request, or the id of a row. Only a unique key makes the id of a row a safeguard. */
  readonly key?: KeyAssessment;
}

/** `attempt` is the code that runs again. `names` are those of the functions that lead to the call, innermost first. */
export function harmOfRepeating(program: Program, effect: SideEffect, attempt: Attempt, names: Names): RepeatHarm {
  const { repeated, operation } = effect;
  if (repeated === 'read') return { outcome: 'read' };
  if (repeated === 'write' && (operation === 'send' || (effect.guard !== 'version' && effect.guard !== 'unique-key'))) {
    const overwrite = isVersionedOverwrite(program, effect) ? withoutIncrements(program, effect) : undefined;
    if (overwrite && !isReadModifyWrite(overwrite)) return harmOfRepeating(program, overwrite, attempt, names);
    return harmOfWrite(program, effect, attempt, names);
  }
  if (hasFreshTarget(program, effect, attempt)) return { outcome: 'retargeted', key: 'per-attempt' };
  if (!isReadModifyWrite(effect)) return { outcome: repeated === 'unknown' ? 'unknown' : 'idempotent' };
  return { outcome: effect.guard === 'version' ? 'versioned' : 'recomputed', adds: addsToReadValue(effect) };
}

/** `SET credits = $2, version = version + 1` does its harm as an overwrite of `credits`. */
export function withoutIncrements(program: Program, write: SideEffect): SideEffect {
  const assignments = write.assignments.filter(({ relative }) => !relative);
  const overwrite = { ...write, operation: 'overwrite', repeated: 'idempotent', assignments } as const;
  return { ...overwrite, earlierRead: earlierReadOf(program, overwrite) };
}

function harmOfWrite(program: Program, effect: SideEffect, attempt: Attempt, names: Names): RepeatHarm {
  const { ref, callee, operation } = effect;
  const isPatchRequest = !isDeclaredWrite(callee) && isPatch(program, ref, callee);
  const unlikely = isPatchRequest ? (patchAdds(program, ref, names) ? undefined : 'unknown') : outcomeOfSafePost(program, effect, names);
  const key = keyOf(program, effect, attempt, names);
  const isKeyed = key === 'stable' && (!isRowStore(program, ref, callee) || recordedIds(program, effect).length > 0);
  if (unlikely !== undefined && !isKeyed) return { outcome: unlikely };
  const adds = isPatchRequest || operation === 'insert' || operation === 'increment' || isNonIdempotent(program, ref, callee, names);
  return { outcome: isKeyed ? 'keyed' : 'write', adds, key };
}

/**
 * The outcome of a POST that looks safe: `/search`, or an RPC that only reads. A URL or function name gives only 'unknown', since
 * `checkInvoices` may still post a payment.
 */
function outcomeOfSafePost(program: Program, { ref, callee }: SideEffect, names: Names): RepeatHarm['outcome'] | undefined {
  if (callee.library.category !== 'http' || isDeclaredWrite(callee)) return undefined;
  const looksSafe =
    hasSafeToRepeatUrl(program, ref) ||
    (isHarmlessByName(names, addressText(program, ref)) && !isPaymentOrMessage(program, ref, callee, []));
  return looksSafe ? 'unknown' : safeEffectByProcedureName(program, ref);
}

/** Assesses the idempotency key. The id of a row that is credited is no key, nor is the id of an order, which can have several payments. */
function keyOf(program: Program, effect: SideEffect, attempt: Attempt, names: Names): KeyAssessment {
  const { ref, callee, operation, statement } = effect;
  const isById = callee.library.category === 'database' && statement.condition.length === 1 && statement.condition[0]?.name === 'id';
  if (isById && operation === 'increment' && effect.guard === 'none' && costsMoney(program, effect)) return 'none';
  if (operation === 'increment' && effect.guard !== 'unknown' && addsVariableStep(program, ref)) {
    const [recorded] = recordedIds(program, effect);
    if (recorded !== undefined) return assessKeyValue(program, recorded, attempt);
    // The filter only selects the row, unless the write sets a field that it tests.
    const isSet = ({ name }: StatementColumn): boolean => statement.written.some((one) => one.added !== true && name.startsWith(one.name));
    if (!statement.condition.some(isSet)) return 'none';
  }
  const claims = partsOfEffect(program, effect).filter((part) => part !== effect && (part.statement.item?.conditionText ?? '') !== '');
  if (claims.length > 0 && claims.every((claim) => hasFreshTarget(program, claim, attempt))) return 'per-attempt';
  const sent = assessIdempotencyKey(program, ref, callee, attempt);
  const key = (sent === 'stable' ? keyBesideEmbeddedIds(program, effect, attempt) : undefined) ?? sent;
  return key === 'business-id' && isPaymentOrMessage(program, ref, callee, names) ? 'none' : key;
}

/** Whether a column is set to a sum or difference that mentions the same column: `update({ credits: user.credits + 5 })`. */
function addsToReadValue({ assignments }: SideEffect): boolean {
  return assignments.some(({ column, values }) =>
    values.some(
      ({ unit, id }) =>
        flowsFrom(unit, id, {
          edges: ALIAS,
          matches: (value, at) =>
            value.kind === 'binary' && ['+', '-'].includes(value.operator) && namesInExpression(unit, at).includes(column),
        }).found,
    ),
  );
}
