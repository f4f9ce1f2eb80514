/** What is at stake in a step. */
import type { Program } from '../../link/values/program.ts';
import { moneyInNames } from '../../models/money/index.ts';
import { isNoise } from '../../models/side-effects/harm.ts';
import type { ReachedEffect } from '../../models/side-effects/reached.ts';
import { purposeOf } from '../../models/side-effects/requests/purpose.ts';
import { involvesMoney } from '../../models/side-effects/side-effect.ts';
import { valueMovedBy } from '../../models/side-effects/value-movement.ts';
import { STAKES, type Stakes } from './row.ts';
import type { Host } from './served-code.ts';

export function stakesOf(program: Program, step: ReachedEffect): Stakes {
  const { ref, callee, resource } = step.effect;
  if (valueMovedBy(program, step.effect) !== undefined) return 'money';
  const purpose = purposeOf(program, ref, callee, resource);
  if (purpose === 'telemetry' || purpose === 'cache' || isNoise(program, step)) return 'incidental';
  if (purpose === 'payments' || involvesMoney(program, step.effect)) return 'money';
  return purpose === 'mail' ? 'notification' : 'data';
}

/** The highest of the stakes; `incidental` if there are none. */
export function highest(stakes: readonly Stakes[]): Stakes {
  return STAKES.find((one) => stakes.includes(one)) ?? 'incidental';
}

/** Whether the function is named for money. */
export const isAboutMoney = ({ name }: Host): boolean => moneyInNames(name) !== undefined;
