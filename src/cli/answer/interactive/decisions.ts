/** What a reviewer can do with an open entry. */
import type { OpenEntry } from '../open-entries.ts';
import type { Choice } from './dialog.ts';

const LABELS = {
  skip: 'Skip',
  split: 'Go through them one by one',
  yes: 'Yes',
  no: 'No, this is a risk',
  'n/a': 'Not applicable',
  accepted: 'Accept the risk until a date',
  confirm: 'Confirm',
  relocate: 'Confirm with other places',
  change: 'Give another answer',
  remove: 'Remove the entry',
  assign: 'Assign an owner',
  dismiss: 'Dismiss',
  more: 'Show all text and more code',
  menu: 'Back to the menu',
} as const;

export type Decision = keyof typeof LABELS;

const ANSWERS = ['yes', 'no', 'n/a', 'accepted'] as const;

export const ANSWER_CHOICES = ANSWERS.map((value) => ({ value, label: LABELS[value] }));

/** Skip comes first, so that a stray Enter records nothing. */
export function choicesFor(entry: OpenEntry): readonly Choice<Decision>[] {
  const decisions: readonly Decision[] = ['skip', ...decisionsFor(entry), 'more', 'menu'];
  return decisions.map((value) => ({ value, label: LABELS[value] }));
}

export function promptFor({ kind, ids, places }: OpenEntry): string {
  const noun = kind === 'hotspot' || kind === 'item' ? 'answer' : 'decision';
  const count = kind === 'risk' ? places.length : ids.length;
  return count > 1 ? `Your ${noun} for all ${count} places` : `Your ${noun}`;
}

function decisionsFor({ kind, section, places, members = [] }: OpenEntry): readonly Decision[] {
  const split: readonly Decision[] = places.length > 1 && members.length > 0 ? ['split'] : [];
  if (kind === 'risk') return [...split, 'assign', 'dismiss'];
  if (kind === 'hotspot' || kind === 'item') return [...split, ...ANSWERS];
  return section === 'answers' || section === 'hotspots' ? ['confirm', 'relocate', 'change', 'remove'] : ['confirm', 'relocate', 'remove'];
}
