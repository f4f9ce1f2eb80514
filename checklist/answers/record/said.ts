/** What an entry says, in words for the person whose answer meets it. */
import type { EntryValues, Section } from '../index.ts';

export const SAID_KEYS = [
  'dismissed',
  'title',
  'severity',
  'reason',
  'rating',
  'verdict',
  'answer',
  'why',
  'outcome',
  'expires',
  'owner',
  'due',
] as const;

/** With those for which the page has no box. */
const PRINTED_KEYS = [...SAID_KEYS, 'text', 'holds', 'gaps', 'next', 'decided', 'ticket'] as const;

export function describe(said: Omit<EntryValues, 'places' | 'also'>, section?: Section): string {
  const labels: Readonly<Record<string, string>> = {
    title: 'risk',
    verdict: 'outcome',
    ...(section !== 'triage' && { dismissed: 'fine' }),
  };
  const parts = PRINTED_KEYS.flatMap((key) => (said[key] ? `${labels[key] ?? key} "${said[key]}"` : []));
  if (section === 'triage' && said.risk) parts.unshift(`covered by ${said.risk}`);
  if ('reopen' in said) parts.unshift('reopened');
  return [parts.join(', ') || 'no answer', said.by && `by ${said.by}`, said.on && `on ${said.on}`].filter(Boolean).join(', ');
}

/** What the earlier entry said, and the new one does not. */
export function replacementNote(earlier: EntryValues, now: EntryValues): string | undefined {
  const replaced = PRINTED_KEYS.filter((key) => earlier[key] !== undefined && earlier[key] !== now[key]);
  if (replaced.length === 0) return undefined;
  const said = Object.fromEntries([...replaced, 'by' as const, 'on' as const].map((key) => [key, earlier[key]]));
  return `It replaces ${describe(said)}.`.replace(/\s+/g, ' ');
}
