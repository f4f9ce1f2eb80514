/** What is at stake in a step. */
import type { Program } from '../../link/values/index.ts';
import { moneyInNames } from '../../models/money/index.ts';
import { involvesMoney, purposeOf, stakeOf } from '../../models/side-effects/index.ts';
import type { ReachedEffect } from '../../models/side-effects/index.ts';
import { STAKES, type Stakes } from './row.ts';
import type { Host } from './served-code.ts';

export function stakesOf(program: Program, step: ReachedEffect): Stakes {
  const { ref, callee, resource } = step.effect;
  const stake = stakeOf(program, step);
  if (stake === 'incidental') return stake;
  if (stake === 'message') return 'notification';
  const movesValue = stake === 'payment' || stake === 'credit';
  return movesValue || purposeOf(program, ref, callee, resource) === 'payments' || involvesMoney(program, step.effect) ? 'money' : 'data';
}

/** The highest of the stakes; `incidental` if there are none. */
export function highest(stakes: readonly Stakes[]): Stakes {
  return STAKES.find((one) => stakes.includes(one)) ?? 'incidental';
}

/** Whether the function is named for money. */
export const isAboutMoney = ({ ownName }: Host): boolean => moneyInNames(ownName) !== undefined;
