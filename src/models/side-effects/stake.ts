/** What a write puts at stake. Severities, ranks and the review all ask here. */
import {
  AMBIGUOUS_SPENDING_WORD,
  CACHE_WORD,
  LAST_USE_FIELD,
  LOG_TABLE,
  MESSAGE_NOUN,
  NOTIFICATION_NAME,
  REDIRECT_FIELD,
  SPENDING_NAME,
  SUBSCRIPTION_LIST,
  tokenise,
} from '../../link/heuristics/index.ts';
import { argumentId, argumentIds, literalMembers, literalProperties, nearestFunctionName } from '../../link/ir/index.ts';
import type { ExposedCall, RepeatedWrite } from '../../link/program-facts.ts';
import { calleeText, textOf, type CallRef, type Program } from '../../link/values/index.ts';
import { isAmountField, isInstrumentField, isPaymentTable, moneyInNames, valueHeldIn } from '../money/index.ts';
import { functionNames, isQueued, type ReachedEffect } from './reached.ts';
import { namesNotice, namesSideEffect } from './requests/effect-names.ts';
import { isHarmlessDuplicate } from './requests/harmless-duplicates.ts';
import { isNonIdempotent, labelsOf, type Names } from './requests/non-idempotent.ts';
import { memberSent } from './requests/payload.ts';
import { purposeOf } from './requests/purpose.ts';
import { addressText, lastUrlSegment, namesModel } from './requests/safe-posts.ts';
import type { SideEffect } from './side-effect.ts';
import { argumentsAt } from './statements/callback-uses.ts';
import type { Access } from './statements/operation.ts';
import { tableNameOf } from './statements/selectors.ts';
import { isRowStore } from './statements/store.ts';
import { isPayment, valueMovedBy } from './value-movement.ts';

interface Stake {
  /** `message` goes to a person or a customer's system. `incidental` is a staff alert, a log, a cache or telemetry. `other` is not known. */
  readonly kind: Exclude<RepeatedWrite['kind'], 'bulk'>;
  /** It makes a payment, or changes a balance or stock. */
  readonly movesValue?: boolean;
  /** A duplicate costs money: a payment, a change of a balance, or a record such as an invoice. */
  readonly costsMoney?: boolean;
  /** Either of those, or any other request or table about payments. Enough to rank by, but not to report. */
  readonly concernsMoney?: boolean;
}

const MONEY = { movesValue: true, costsMoney: true, concernsMoney: true };

/** `names` are those of the functions that lead to the write, innermost first. */
export function stakeOf(program: Program, reached: ReachedEffect, names = functionNames(reached)): Stake {
  const { ref, callee, operation, resource } = reached.effect;
  const value = valueMovedBy(program, reached.effect);
  if (value !== undefined) return { kind: value === 'money' ? 'payment' : 'credit', ...MONEY, costsMoney: value !== 'stock' };
  const purpose = purposeOf(program, ref, callee, resource);
  const kind = kindOf(program, reached, purpose, names);
  if (kind === 'incidental' || kind === 'message') return { kind };
  // An unresolved `setBalance(id, sum)` shows no columns, only its name.
  if (kind === 'payment' || (operation !== 'read' && valueHeldIn(callee.name) === 'balance')) return { kind, ...MONEY };
  const target = callee.library.category === 'http' ? addressText(program, ref) : (resource.table ?? '');
  const members = calleeText(ref.unit, ref.call).split('.');
  const namesMoney = purpose === 'payments' || moneyInNames(...members, target) !== undefined;
  if (!namesMoney) return { kind, concernsMoney: isPaymentTable(tableNameOf(reached.effect) ?? '') };
  const created = members.slice(-2).filter((name) => !isInstrumentField(name.replace(/s$/, '')));
  const isBooked = isRowStore(program, ref, callee) || (kind === 'creation' && moneyInNames(...created, target) !== undefined);
  return { kind, costsMoney: isBooked, concernsMoney: true };
}

export const movesValue = (program: Program, reached: ReachedEffect): boolean => stakeOf(program, reached).movesValue === true;
export const costsMoney = (program: Program, effect: SideEffect): boolean => stakeOf(program, { effect, hops: [] }).costsMoney === true;

/** A payment, or an HTTP request that is named for paying or buying. A model call or an upload buys the user nothing. */
export function paysOrBuys(program: Program, reached: ReachedEffect & { readonly site: CallRef }): boolean {
  const { ref, callee, operation } = reached.effect;
  const sends = (isField: (key: string) => boolean): boolean => memberSent(program, ref, isField) !== undefined;
  // With a card, the request may charge at once, and redirect only to authenticate.
  const opensPaymentPage = callee.library.category === 'http' && sends((key) => REDIRECT_FIELD.test(key)) && !sends(isInstrumentField);
  if (opensPaymentPage) return false;
  if (isPayment(program, reached.effect)) return true;
  if (callee.library.category !== 'http' || operation === 'read' || namesModel(program, ref)) return false;
  if (['incidental', 'message'].includes(stakeOf(program, reached).kind)) return false;
  const segment = lastUrlSegment(addressText(program, ref));
  const names = [segment, ...reached.hops.map(({ unit, call }) => calleeText(unit, call))];
  // A request to an unknown address takes its purpose from its function and file.
  const isUnnamed = reached.site.call === ref.call && /^x*$/.test(segment);
  if (isUnnamed) names.push(nearestFunctionName(ref.unit, ref.call.function) ?? '', ref.unit.path);
  const hasAmount = sends((key) => tokenise(key).some(isAmountField));
  const isEvidence = (word: string): boolean => hasAmount || !AMBIGUOUS_SPENDING_WORD.test(word);
  return names.some((name) => SPENDING_NAME.test(tokenise(name).filter(isEvidence).join(' ')));
}

/** A message, or a job whose call or topic is named for one. */
export function onlyNotifies(program: Program, step: ReachedEffect & { readonly name: string }): boolean {
  if (!isQueued(step)) return stakeOf(program, step).kind === 'message';
  const topic = memberSent(program, step.effect.ref, (key) => key === 'topic') ?? argumentsAt(step.effect.ref)[0];
  const words = tokenise(`${step.name} ${textOf(topic?.unit.value(topic.id)) ?? ''}`);
  return words.some((word) => NOTIFICATION_NAME.test(word) || (MESSAGE_NOUN.test(word) && !word.startsWith('message')));
}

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
export function writesOnlyLastUse(access: Access, ignoredColumns: readonly string[] = []): boolean {
  const { ref, assignments } = access;
  const { verb, written, chain } = access.statement;
  const { unit, call } = ref;
  const outer = chain.flatMap(argumentIds);
  const parsed = [...assignments.map(({ column }) => column), ...written.map(({ name }) => name)];
  const columns = parsed.length > 0 ? parsed : literalProperties(unit, argumentId(call, 1)).map(({ key }) => key);
  const judged = columns.filter((column) => !ignoredColumns.includes(column));
  if (verb !== 'other' || judged.length === 0 || !judged.every((column) => LAST_USE_FIELD.test(column))) return false;
  // A spread may bring other columns.
  const objects = [...outer, ...outer.flatMap((id) => literalProperties(unit, id).map(({ value }) => value))];
  return objects.flatMap((id) => literalMembers(unit, id)).every(({ kind }) => kind === 'property');
}
