/** What a write puts at stake. Severities, ranks and the review all ask here. */
import { CACHE_WORD, LAST_USE_FIELD, LOG_TABLE, NOTIFICATION_NAME, SUBSCRIPTION_LIST, tokenise } from '../../link/heuristics/index.ts';
import { argumentId, argumentIds, literalMembers, literalProperties } from '../../link/ir/index.ts';
import type { ExposedCall, RepeatedWrite } from '../../link/program-facts.ts';
import { calleeText, type Program } from '../../link/values/index.ts';
import { isInstrumentField, moneyInNames, valueHeldIn } from '../money/index.ts';
import { functionNames, isQueued, type ReachedEffect } from './reached.ts';
import { namesNotice, namesSideEffect } from './requests/effect-names.ts';
import { isHarmlessDuplicate } from './requests/harmless-duplicates.ts';
import { isNonIdempotent, labelsOf, type Names } from './requests/non-idempotent.ts';
import { purposeOf } from './requests/purpose.ts';
import { addressText } from './requests/safe-posts.ts';
import type { SideEffect } from './side-effect.ts';
import type { Access } from './statements/operation.ts';
import { tableNameOf } from './statements/selectors.ts';
import { isRowStore } from './statements/store.ts';
import { valueMovedBy } from './value-movement.ts';

interface Stake {
  /** `message` goes to a person or a customer's system. `incidental` is a staff alert, a log, a cache or telemetry. `other` is not known. */
  readonly kind: Exclude<RepeatedWrite['kind'], 'bulk'>;
  /** `moved`: a payment or a balance. `recorded`: an invoice or the like. `related`: any other request about payments. */
  readonly money?: 'moved' | 'recorded' | 'related';
}

/** `names` are those of the functions that lead to the write, innermost first. */
export function stakeOf(program: Program, reached: ReachedEffect, names = functionNames(reached)): Stake {
  const { ref, callee, operation, resource } = reached.effect;
  const value = valueMovedBy(program, reached.effect);
  if (value === 'stock') return { kind: 'credit' };
  if (value !== undefined) return { kind: value === 'money' ? 'payment' : 'credit', money: 'moved' };
  const purpose = purposeOf(program, ref, callee, resource);
  const kind = kindOf(program, reached, purpose, names);
  if (kind === 'incidental' || kind === 'message') return { kind };
  // An unresolved `setBalance(id, sum)` shows no columns, only its name.
  if (kind === 'payment' || (operation !== 'read' && valueHeldIn(callee.name) === 'balance')) return { kind, money: 'moved' };
  const target = callee.library.category === 'http' ? addressText(program, ref) : (resource.table ?? '');
  const members = calleeText(ref.unit, ref.call).split('.');
  if (purpose !== 'payments' && moneyInNames(...members, target) === undefined) return { kind };
  const created = members.slice(-2).filter((name) => !isInstrumentField(name.replace(/s$/, '')));
  const isBooked = isRowStore(program, ref, callee) || (kind === 'creation' && moneyInNames(...created, target) !== undefined);
  return { kind, money: isBooked ? 'recorded' : 'related' };
}

/** Whether a second write moves money, or books it again. */
export const costsMoney = (program: Program, effect: SideEffect): boolean =>
  ['moved', 'recorded'].includes(stakeOf(program, { effect, hops: [] }).money ?? '');

function kindOf(program: Program, reached: ReachedEffect, purpose: ExposedCall['target'], names: Names): Stake['kind'] {
  const { effect } = reached;
  const { ref, callee, operation, resource } = effect;
  if (purpose === 'telemetry' || purpose === 'cache' || isNoise(program, reached, names)) return 'incidental';
  if (tokenise(resource.table ?? '').some((word) => CACHE_WORD.test(word)) || writesOnlyLastUse(effect)) return 'incidental';
  if (purpose === 'mail' || callee.library.category === 'realtime') return 'message';
  // What a job or an event leads to is up to its consumer.
  if (purpose === 'key-value' || isQueued(reached)) return 'other';
  if (isRowStore(program, ref, callee)) {
    if (NOTIFICATION_NAME.test(tokenise(tableNameOf(effect) ?? '').at(-1) ?? '')) return 'message';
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

/** `keys.update({ where: { id }, data: { lastUsedAt: new Date() } })`: the next use writes it again. */
export function writesOnlyLastUse({ ref: { unit, call }, assignments, statement: { verb, written, chain } }: Access): boolean {
  const outer = chain.flatMap(argumentIds);
  const parsed = [...assignments.map(({ column }) => column), ...written.map(({ name }) => name)];
  const columns = parsed.length > 0 ? parsed : literalProperties(unit, argumentId(call, 1)).map(({ key }) => key);
  if (verb !== 'other' || columns.length === 0 || !columns.every((column) => LAST_USE_FIELD.test(column))) return false;
  // A spread may bring other columns.
  const objects = [...outer, ...outer.flatMap((id) => literalProperties(unit, id).map(({ value }) => value))];
  return objects.flatMap((id) => literalMembers(unit, id)).every(({ kind }) => kind === 'property');
}
