/** A finding that has a partner is still new if it got worse. */
import type { Severity, Traits } from '../../rules/shared/core/finding.ts';

export const SEVERITIES: readonly Severity[] = ['low', 'medium', 'high', 'critical'];

/** What the earlier finding comes from. */
export type Source = 'the baseline' | 'the merge base';

/** Says how it got worse, as the end of a sentence about it. What an older entry does not store is not compared. */
export function howWorse(before: Traits | undefined, now: Traits | undefined, source: Source): string | undefined {
  if (before === undefined || now === undefined) return undefined;
  const [had, has] = [before.writes?.length, now.writes?.length ?? 0];
  if (had !== undefined && has > had) {
    const added = has - had === 1 ? 'a write was' : `${has - had} writes were`;
    return `is shown again because ${added} added to it: it now has ${has}, and had ${had} in ${source}`;
  }
  // An entry without a severity may not have recorded money either, so it takes another write as well.
  const knowsMoney = before.severity !== undefined || hasOtherWrite(before, now);
  if (knowsMoney && now.money === true && before.money !== true) {
    return `is shown again because it now concerns money, and did not in ${source}`;
  }
  if (before.severity !== undefined && movesOtherMoney(before, now)) {
    return `is shown again because it concerns money, and has a write that it did not have in ${source}`;
  }
  const hasRisen = before.severity && now.severity && SEVERITIES.indexOf(now.severity) > SEVERITIES.indexOf(before.severity);
  return hasRisen
    ? `is shown again because its rule now rates it ${now.severity}, and rated it ${before.severity} in ${source}`
    : undefined;
}

export function isWorse(before: Traits | undefined, now: Traits | undefined): boolean {
  return howWorse(before, now, 'the baseline') !== undefined;
}

/** Whether it concerns money and has a write that the earlier finding lacked: a retried refund in place of a retried charge. */
export function movesOtherMoney(before: Traits, now: Traits): boolean {
  return now.money === true && hasOtherWrite(before, now);
}

/** A write to `process.env.PAY_URL` is the same as one to `settings.PAY_URL`. */
function hasOtherWrite(before: Traits, now: Traits): boolean {
  return hasOther(before.writes, now.writes) && hasOther(before.looseWrites ?? before.writes, now.looseWrites ?? now.writes);
}

function hasOther(before: readonly string[] | undefined, now: readonly string[] = []): boolean {
  return before !== undefined && now.some((write) => !before.includes(write));
}
