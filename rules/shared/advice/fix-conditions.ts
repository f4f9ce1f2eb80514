import type { Note } from '../../../src/link/program-facts.ts';

/** The fix, followed by the conditions without which it would add a fault. */
export function withConditions(fix: string, notes: readonly Note[] = []): string {
  return [fix, ...notes.filter(({ inFix }) => inFix).map(({ text }) => text)].join(' ');
}

/** The notes that the fix does not state. */
export function besideFix(notes: readonly Note[] = []): readonly Note[] {
  return notes.filter(({ inFix }) => !inFix);
}
