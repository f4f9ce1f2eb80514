/** Chooses the guard that fits a write under an expiring lock. */
import type { Note, SectionEffect } from '../../src/link/program-facts.ts';
import { cures } from '../cures.ts';

const RECEIVER: Note = { tag: 'ignored key', text: 'A receiver that ignores the key still acts twice.' };
const UNFINISHED: Note = {
  tag: 'lost call',
  inFix: true,
  text: 'A failure after that insert loses the call, so mark finished rows and retry the rest.',
};

/** A fencing token cannot stop an insert or a payment from running twice. Mail, lists and most SDKs take no idempotency key. */
export function adviceFor({ late, category, operation, money }: SectionEffect): { readonly fix: string; readonly notes?: readonly Note[] } {
  const { variants } = cures.fence;
  if (late !== 'duplicate' && category === 'cache') return { fix: variants.script };
  if (late !== 'duplicate') return { fix: category === 'database' ? variants.statements : variants.receiver };
  if (category === 'database') return { fix: operation === 'insert' ? variants.insert : variants.increment };
  if (category === 'http') return { fix: variants.header, notes: [RECEIVER] };
  if (money === true && category !== 'cache') return { fix: variants.key, notes: [RECEIVER] };
  return { fix: cures.permanentClaim.variants.first, notes: [UNFINISHED] };
}
