/** A chair who gives or corrects their name after an import also signs the answers that are already recorded. */
import { entryOf, type Entry } from './entries.ts';
import { joinNames, namesIn } from './names.ts';
import type { SavedAnswer } from './request.ts';
import { coveringRiskOf } from './seen.ts';

/** An answer that the record has from an earlier file of the same browser, under the name `former`. */
export interface Resigned {
  readonly answer: SavedAnswer;
  readonly former: string;
}

type NameKey = 'by' | 'outcomeBy';

/** `entryOfAnswer` finds the entry that holds an answer. */
export function withSignature(
  entries: readonly Entry[],
  resigned: readonly Resigned[],
  name: string,
  entryOfAnswer: (entries: readonly Entry[], answer: SavedAnswer) => Entry | undefined,
): readonly Entry[] {
  return resigned.reduce((all, { answer, former }) => {
    const entry = entryOfAnswer(all, answer);
    const key = entry && keySignedBy(answer, entry);
    if (entry === undefined || key === undefined) return all;
    const risk = answer.title === undefined ? undefined : coveringRiskOf(entry, all);
    return all.map((one) => (one === entry || one === risk ? renamed(one, key, former, name) : one));
  }, entries);
}

/** An owner signs neither another person's risk nor their dismissal. */
function keySignedBy({ seen, title, outcome }: SavedAnswer, { section, values }: Entry): NameKey | undefined {
  if (section === 'risks') return outcome === undefined ? (title === undefined ? undefined : 'by') : 'outcomeBy';
  return seen.part === 'assignment' && values.dismissed !== undefined ? undefined : 'by';
}

/** A dismissal of several lines can be signed `Ann and Bo`. */
function renamed(entry: Entry, key: NameKey, former: string, name: string): Entry {
  const { section, id, values } = entry;
  const signers = values[key] === former ? [former] : (values[key]?.split(' and ') ?? []);
  const others = namesIn(values.alsoBy);
  if (![...signers, ...others].includes(former)) return entry;
  return entryOf(section, id, {
    ...values,
    [key]: [...new Set(signers.map((one) => (one === former ? name : one)))].join(' and '),
    alsoBy: joinNames(others.filter((one) => one !== former && one !== name)),
  });
}
