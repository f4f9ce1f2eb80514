/** The words of an item that the evidence leaves open. */
import type { ItemReview, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import type { Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';

/** The sentences of `because` that only say that the item is open, or repeat the packages below the map. Stored reviews have them too. */
const UNDECIDED =
  /(?:Not checked by this tool|Only a person can answer|The rest (?:needs a person|is not checked by this tool))\.|Not in the catalog: .+?\.(?= |$)|Looked for .+?\. Not decided: the .+? at .+?:\d+\./g;

export function isOpen({ verdict }: Pick<ItemReview, 'verdict'>): boolean {
  return verdict === 'review' || verdict === 'partial';
}

/** An answer replies to the item's own question. Without one, the part that is left to a person is more specific. */
export function questionOf({ id, verdict, question, open }: ItemReview, { answers = [] }: Review): string {
  return verdict === 'review' && open !== undefined && !answers.some(({ item }) => item === id) ? open.question : question;
}

/** `because`, without what the question or a remark says. It may be empty. */
export function reasonOfVerdict({ id, verdict, because, evidence }: ItemReview, { answers = [] }: Review): string {
  const problem = answers.find(({ item }) => item === id)?.problem ?? '';
  const reason = because.replace(problem, '').replace(UNDECIDED, '').replace(/ +/g, ' ').trim();
  if (verdict === 'pass') return `${reason} ${groundsOfPass(evidence)}`.trim();
  // After a question, `8 of 8 pass` would read as its answer.
  return isOpen({ verdict }) ? reason.replace(/^(\d+) of \1 pass(?:es)?\./, (_all, total: string) => checkedPart(Number(total))) : reason;
}

/** A rule also passes a place that needs no safeguard, so the title alone would claim too much. */
function groundsOfPass(evidence: ItemReview['evidence']): string {
  const notes = evidence
    .filter(({ verdict, rule, note }) => verdict === 'holds' && rule !== undefined && note !== '')
    .map(({ note }) => note.replace(/\.$/, ''));
  return notes.length === 0 ? '' : `Safe or exempt: ${firstOf([...new Set(notes)], 2, '; ')}.`;
}

function checkedPart(total: number): string {
  return `Nothing was found in ${count(total, 'checked place')}, but that covers only a part.`;
}

/** Where to start reading; empty if no code is known. */
export function startingPoint({ appliesBecause, because }: ItemReview, { place }: Markup): string {
  // Under a blind spot or a hotspot, only `because` has the place.
  const [, path, line] = /Not decided: the .+? at (.+?):(\d+)\./.exec(because) ?? [];
  const at = appliesBecause?.at ?? (path === undefined ? undefined : { path, line: Number(line) });
  return at === undefined || at.path === '.' ? '' : `Start at ${place(at)}.`;
}
