/** What a write puts at stake. Severities, ranks and the review all ask here. */
import { LOG_TABLE, NOTIFICATION_NAME, SUBSCRIPTION_LIST, tokenise } from '../../link/heuristics/index.ts';
import type { RepeatedWrite } from '../../link/program-facts.ts';
import { calleeText, type Program } from '../../link/values/index.ts';
import { moneyInNames } from '../money/index.ts';
import { functionNames, type ReachedEffect } from './reached.ts';
import { namesNotice, namesSideEffect } from './requests/effect-names.ts';
import { isHarmlessDuplicate } from './requests/harmless-duplicates.ts';
import { isNonIdempotent, labelsOf } from './requests/non-idempotent.ts';
import { purposeOf } from './requests/purpose.ts';
import { tableNameOf } from './statements/selectors.ts';
import { isRowStore } from './statements/store.ts';
import { valueMovedBy } from './value-movement.ts';

/** `message` goes to a person or a customer's system. `incidental` is a staff alert, a log, a cache or telemetry. `other` is not known. */
type Stake = Exclude<RepeatedWrite['kind'], 'bulk'>;

/** `names` are those of the functions that lead to the write, innermost first. */
export function stakeOf(program: Program, reached: ReachedEffect, names = functionNames(reached)): Stake {
  const { effect } = reached;
  const { ref, callee, operation, resource } = effect;
  const value = valueMovedBy(program, effect);
  if (value !== undefined) return value === 'money' ? 'payment' : 'credit';
  const purpose = purposeOf(program, ref, callee, resource);
  if (purpose === 'telemetry' || purpose === 'cache' || isNoise(program, reached, names)) return 'incidental';
  if (purpose === 'mail' || callee.library.category === 'realtime') return 'message';
  // What a job or an event leads to is up to its consumer.
  if (purpose === 'key-value' || ['queue', 'broker'].includes(callee.library.category)) return 'other';
  if (isRowStore(program, ref, callee)) {
    if (
      tokenise(tableNameOf(effect) ?? '')
        .slice(-1)
        .some((noun) => NOTIFICATION_NAME.test(noun))
    )
      return 'message';
    return operation === 'insert' ? 'creation' : 'other';
  }
  const adds = operation === 'insert' || (operation === 'send' && isNonIdempotent(program, ref, callee, names));
  // A new subscription bills its customer.
  if (adds && purpose === 'payments' && SUBSCRIPTION_LIST.test(calleeText(ref.unit, ref.call).split('.').at(-2) ?? '')) return 'payment';
  // The innermost label decides: `chargeCard` may call `sendReceipt`.
  for (const label of labelsOf(program, ref, callee, names)) {
    if (namesNotice(label)) return 'message';
    if (adds && namesSideEffect(label) && moneyInNames(tokenise(label).at(-1) ?? '') === 'payment') return 'payment';
  }
  return adds ? 'creation' : 'other';
}

/** Logs, lists of failures, telemetry and alerts. A cache is incidental too, but may hold a claim. */
export function isNoise(program: Program, reached: ReachedEffect, names = functionNames(reached)): boolean {
  const { ref, callee } = reached.effect;
  const table = tableNameOf(reached.effect);
  if (table !== undefined && isLogTable(table)) return true;
  const isStored = table !== undefined && (callee.library.category === 'cache' || isRowStore(program, ref, callee));
  return !isStored && isHarmlessDuplicate(program, ref, names);
}

export const isLogTable = (table: string): boolean => LOG_TABLE.test(tokenise(table).join(' '));
