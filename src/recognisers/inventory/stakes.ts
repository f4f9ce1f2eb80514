/** What is at stake in a step. */
import { NOTIFICATION_NAME } from '../../link/heuristics/index.ts';
import type { Program } from '../../link/values/index.ts';
import { moneyInNames } from '../../models/money/index.ts';
import { functionNames, involvesMoney, isNoise, purposeOf, tableNameOf, valueMovedBy } from '../../models/side-effects/index.ts';
import type { ReachedEffect } from '../../models/side-effects/index.ts';
import { isStore } from '../updates/index.ts';
import { STAKES, type Stakes } from './row.ts';
import type { Host } from './served-code.ts';

export function stakesOf(program: Program, step: ReachedEffect): Stakes {
  const { ref, callee, resource } = step.effect;
  if (valueMovedBy(program, step.effect) !== undefined) return 'money';
  const purpose = purposeOf(program, ref, callee, resource);
  if (purpose === 'telemetry' || purpose === 'cache' || isNoise(program, step)) return 'incidental';
  if (purpose === 'mail' || onlyNotifies(step)) return 'notification';
  return purpose === 'payments' || involvesMoney(program, step.effect) ? 'money' : 'data';
}

/** A table of notifications, a push to browsers, or a request in a function that is named for notifying. */
function onlyNotifies(step: ReachedEffect): boolean {
  const { category } = step.effect.callee.library;
  const names = isStore(step.effect) ? [tableNameOf(step.effect)] : functionNames(step);
  return category === 'realtime' || names.some((name) => NOTIFICATION_NAME.test(name ?? ''));
}

/** The highest of the stakes; `incidental` if there are none. */
export function highest(stakes: readonly Stakes[]): Stakes {
  return STAKES.find((one) => stakes.includes(one)) ?? 'incidental';
}

/** Whether the function is named for money. */
export const isAboutMoney = ({ ownName }: Host): boolean => moneyInNames(ownName) !== undefined;
