/** The numbers behind the labels R1, D1 and A1. */
import type { Severity, Stakes } from '../../rules/shared/core/finding.ts';
import { compareStakes } from '../../rules/shared/harm/ranking.ts';
import { compareText } from './place.ts';
import type { RetiredNumber } from './review-answers.ts';
import { severities } from './severity.ts';

interface NumberedEntry {
  readonly id: string;
  readonly number?: number | undefined;
  readonly severity?: Severity | undefined;
  readonly stakes?: Stakes | undefined;
  readonly on?: string | undefined;
}

/**
 * A distinct number for each entry of one section, given in file order with the closed ones. Entries without a number take the lowest
 * ones that were never used, the worst first. Of two with one number, that with the earlier date shows it, and the other goes to the end.
 */
export function numbersOf(entries: readonly NumberedEntry[], retired: readonly RetiredNumber[] = []): ReadonlyMap<string, number> {
  const ids = new Map<number, string>();
  const displaced: string[] = [];
  for (const entry of entries.toSorted((a, b) => compareText(a.on ?? '', b.on ?? '') || compareText(a.id, b.id))) {
    const number = statedNumber(entry);
    if (number === undefined) continue;
    if (ids.has(number)) displaced.push(entry.id);
    else ids.set(number, entry.id);
  }
  const used = new Set(retired.map(({ number }) => number));
  let free = 1;
  for (const { id } of entries.filter((entry) => statedNumber(entry) === undefined).sort(compareHarm)) {
    while (ids.has(free) || used.has(free)) free += 1;
    ids.set(free, id);
  }
  const highest = Math.max(0, ...ids.keys(), ...used);
  displaced.forEach((id, index) => ids.set(highest + index + 1, id));
  return new Map([...ids].map(([number, id]) => [id, number]));
}

/** The ids of the entries that state this number, or once had it. With more than one, its label names none of them. */
export function claimantsOf(number: number, entries: readonly NumberedEntry[], retired: readonly RetiredNumber[] = []): readonly string[] {
  return [...new Set([...entries, ...retired].filter((entry) => statedNumber(entry) === number).map(({ id }) => id))];
}

/** The rest of a sentence about an entry that lost its number to another, or has one that was retired. */
export function numberClash(
  entry: NumberedEntry,
  number: number | undefined,
  letter: string,
  entries: readonly NumberedEntry[],
  retired: readonly RetiredNumber[] = [],
): string | undefined {
  const stated = statedNumber(entry);
  if (stated === undefined || number === undefined) return undefined;
  const label = `${letter}${stated}`;
  const others = claimantsOf(stated, stated === number ? [] : entries, retired).filter((id) => id !== entry.id);
  if (others.length === 0) return undefined;
  return stated === number
    ? `is ${label}, as ${others.join(' and ')} was. Check the texts that mention ${label}, then delete the comment \`# retired ${label}\`.`
    : `is shown as ${letter}${number}, because ${others.join(' and ')} is ${label} too. Set its \`number\` to ${number}, and check the texts that mention ${label}.`;
}

/** An id such as R3 states a number too. */
export function statedNumber({ id, number }: NumberedEntry): number | undefined {
  return number ?? (/^[rda][1-9]\d{0,5}$/i.test(id) ? Number(id.slice(1)) : undefined);
}

function compareHarm(a: NumberedEntry, b: NumberedEntry): number {
  const bySeverity = severities.indexOf(a.severity ?? 'low') - severities.indexOf(b.severity ?? 'low');
  return bySeverity || compareStakes({ stakes: a.stakes ?? 'work' }, { stakes: b.stakes ?? 'work' });
}
