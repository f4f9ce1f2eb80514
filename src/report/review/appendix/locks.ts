import type { Lock, Review } from '../../../../checklist/index.ts';
import type { Markup, Section } from '../markup.ts';

/** The inventory of distributed locks. */
export function lockSection({ locks }: Review, markup: Markup): Section {
  const head = ['Lock', 'Purpose', 'Scope', 'TTL', 'Released', 'Writes seen under it', 'May wait for', 'Where'];
  const rows = locks.map((lock) => ({ cells: lockRow(lock, markup) }));
  return { id: 'locks', title: `Locks (${locks.length})`, blocks: [markup.table(head, rows)] };
}

function lockRow(lock: Lock, markup: Markup): readonly string[] {
  const { text, code, strong, place } = markup;
  const {
    what,
    library,
    purpose,
    scope,
    ttl,
    release,
    extends: extended,
    section: { waits = [] },
    at,
  } = lock;
  return [
    `${code(what)}<br>${text(library)}`,
    PURPOSES[purpose],
    scope,
    `${text(ttl.text)}${extended ? '; renewed while held' : ''}`,
    release === 'some-paths' ? strong(RELEASES[release]) : RELEASES[release],
    protectsText(lock, markup),
    listed(waits.map(({ callee }) => [code(callee), ''])).join('<br>') || 'none seen',
    place(at),
  ];
}

const PURPOSES: Readonly<Record<Lock['purpose'], string>> = {
  'mutual-exclusion': 'mutual exclusion',
  cooldown: 'cooldown',
  claim: 'one-time claim',
  leadership: 'leadership',
  'for-callers': 'a helper for its callers',
};

const RELEASES: Readonly<Record<Lock['release'], string>> = {
  finally: 'in a finally block',
  callback: 'when its callback ends',
  using: 'by a using declaration',
  transaction: 'with its transaction',
  'every-path': 'on every path',
  'some-paths': 'not on every path',
  never: 'no release seen',
  unknown: 'unknown',
};

const FENCES: Readonly<Record<Lock['section']['effects'][number]['fence'], string>> = {
  none: 'no fence seen',
  token: 'fenced by a token',
  version: 'fenced by its condition',
  unique: 'a key stops a duplicate',
  'signal-checked': 'after a check of the lock',
  'same-transaction': 'in the same transaction',
  'earlier-check': 'after a step that stops a late holder',
  unknown: 'fence not known',
};

function protectsText({ purpose, section: { seen, complete, effects } }: Lock, { code }: Markup): string {
  if (seen === 'elsewhere') return 'code in its callers';
  // A key that is left to expire has no holder who could be late.
  const isHeld = purpose !== 'cooldown' && purpose !== 'claim';
  const shown = listed(effects.map(({ callee, fence }) => [code(callee), isHeld ? ` (${FENCES[fence]})` : '']));
  return [...shown, ...(complete ? [] : [`${shown.length > 0 ? 'and ' : ''}unresolved calls`])].join('<br>') || 'no write seen';
}

const SHOWN = 3;

/** What reads the same is said once, with how often it is there. */
function listed(lines: readonly (readonly [name: string, note: string])[]): readonly string[] {
  const counted = new Map<string, { name: string; note: string; times: number }>();
  for (const [name, note] of lines) counted.set(name + note, { name, note, times: (counted.get(name + note)?.times ?? 0) + 1 });
  const all = [...counted.values()];
  const rest = all.slice(SHOWN).reduce((sum, { times }) => sum + times, 0);
  return [
    ...all.slice(0, SHOWN).map(({ name, note, times }) => `${name}${times > 1 ? ` ×${times}` : ''}${note}`),
    ...(rest > 0 ? [`${rest} more`] : []),
  ];
}
