/** What a reviewer can do with an open entry. */
import { isLost } from '../../../../checklist/index.ts';
import type { OpenEntry } from '../open-entries.ts';
import type { Choice } from './dialog.ts';

const LABELS = {
  skip: 'Skip',
  split: 'Go through them one by one',
  fine: 'Fine',
  risk: 'Risk',
  yes: 'Yes',
  no: 'No, this is a risk',
  'n/a': 'Not applicable',
  accepted: 'Accept the risk until a date',
  confirm: 'Confirm',
  repair: 'Repair the lost places, and confirm',
  relocate: 'Confirm with other places',
  change: 'Give another answer',
  remove: 'Remove the entry',
  assign: 'Assign an owner',
  ticket: 'Add a ticket',
  dismiss: 'Dismiss',
  covered: 'Covered by a risk',
  outcome: 'Reject, accept, close or assign',
  reject: 'Reject',
  fixed: 'Fixed',
  duplicate: 'Duplicate of another risk',
  reopen: 'Discard the outcome',
  more: 'Show all text and more code',
  menu: 'Back to the menu',
} as const;

export type Decision = keyof typeof LABELS;

const ANSWERS = ['yes', 'no', 'n/a', 'accepted'] as const;

export const ANSWER_CHOICES = ANSWERS.map((value) => ({ value, label: LABELS[value] }));

const RISK_DECISIONS = ['reject', 'accepted', 'fixed', 'duplicate', 'assign', 'ticket'] as const;

/** A draft has these in a second menu, which leaves room for its text and code. */
export const RISK_CHOICES = RISK_DECISIONS.map((value) => ({ value, label: LABELS[value] }));

/** Skip comes first, so that a stray Enter records nothing. */
export function choicesFor(entry: OpenEntry, hasRisks: boolean): readonly Choice<Decision>[] {
  const decisions: readonly Decision[] = ['skip', ...decisionsFor(entry).filter((one) => hasRisks || one !== 'covered'), 'more', 'menu'];
  return decisions.map((value) => ({ value, label: LABELS[value] }));
}

export function promptFor({ kind, section, ids, places }: OpenEntry): string {
  const noun = kind === 'hotspot' || kind === 'item' ? 'answer' : 'decision';
  const count = kind === 'risk' && section === 'triage' ? places.length : ids.length;
  return count > 1 ? `Your ${noun} for all ${count} ${section === 'hotspots' ? 'hotspots' : 'places'}` : `Your ${noun}`;
}

function decisionsFor({ kind, section, places, members = [], change, stored, question }: OpenEntry): readonly Decision[] {
  const split: readonly Decision[] = places.length > 1 && members.length > 0 ? ['split'] : [];
  // The analysis knows where its own hotspots and findings are.
  const confirm = change && places.some(isLost) && section !== 'hotspots' && section !== 'triage' ? 'repair' : 'confirm';
  if (section === 'risks') {
    if (kind === 'risk') return RISK_DECISIONS;
    // Confirming does not renew an expired acceptance.
    if (kind === 'invalid' && stored?.values.expires !== undefined) return [...RISK_DECISIONS, 'reopen'];
    const fixed: readonly Decision[] = change ? ['fixed'] : [];
    return [confirm, ...fixed, 'relocate', 'outcome', stored?.values.outcome === undefined ? 'remove' : 'reopen'];
  }
  if (kind === 'risk') return [...split, 'assign', 'ticket', 'dismiss', 'covered'];
  if (question !== undefined) return [...split, 'fine', 'risk', 'accepted', 'covered'];
  if (kind === 'hotspot') return [...split, ...ANSWERS, 'covered'];
  if (kind === 'item') return ANSWERS;
  return section === 'answers' || section === 'hotspots' ? [confirm, 'relocate', 'change', 'remove'] : [confirm, 'relocate', 'remove'];
}
