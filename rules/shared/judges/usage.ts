/** What the rules over `Usage` sites share. */
import type { Usage } from '../../../src/link/program-facts.ts';
import { breaks, holds, unknown, type safeguarded, type SiteVerdict } from '../core/define-rule.ts';

/** The state `sound` holds for the given reason. Every other state breaks, with the message of its name. */
export function judgeUsage<State extends string, Sound extends State>(
  { location, what, state, advice, related = [], data }: Usage<State> & { readonly data?: Readonly<Record<string, string>> },
  sound: Sound,
  reason: string,
  pass: typeof safeguarded = holds,
): SiteVerdict<Exclude<State, Sound>> {
  if (typeof state !== 'string') return unknown(location, state);
  if (state === sound) return pass(location, reason);
  return breaks(location, state as Exclude<State, Sound>, { ...data, what, ...(advice !== undefined && { advice }) }, { related });
}
