/** What was seen of each guideline's safeguards. These sentences mark nothing as met or as a problem. */
import type { Evidence, Lock, Review } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import type { Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { spaced } from '../prose.ts';

const MAX_NAMED = 3;
const MAX_STATED = 2;

const LOCK_NOUNS: Readonly<Record<Lock['scope'], string>> = {
  lease: 'lock or lease',
  session: 'session lock',
  transaction: 'lock within a transaction',
  row: 'lock kept in a row',
};

/** Sentences of markup, by the number of the guideline. */
export function seenByGuideline(review: Review, markup: Markup): Readonly<Record<number, readonly string[]>> {
  const { text, place } = markup;
  const evidence = new Map(review.guidelines.flatMap(({ items }) => items.map((item) => [item.id, item.evidence])));
  const practices = new Set(review.systemRisks?.flatMap(({ id, practice }) => (practice ? id : [])));
  const links = (places: readonly Pick<Evidence, 'path' | 'line'>[]): string => firstOf([...new Set(places.map(place))], MAX_NAMED);
  const of = (ids: readonly string[], wanted: (one: Evidence) => boolean): readonly Evidence[] =>
    ids.flatMap((id) => evidence.get(id) ?? []).filter((one) => one.rule === undefined && wanted(one));
  const stated = (all: readonly Evidence[]): readonly string[] =>
    [...groupBy(all, ({ note }) => note).values()]
      .slice(0, MAX_STATED)
      .map(([one]) => spaced(text(one.note), one.path !== '.' && `(${place(one)})`));
  const held = (...ids: readonly string[]): readonly string[] => stated(of(ids, ({ verdict }) => verdict === 'holds'));
  const heldAt = (id: string, label: string): readonly string[] => {
    const places = of([id], ({ verdict }) => verdict === 'holds');
    return places.length > 0 ? [`${label}: ${links(places)}.`] : [];
  };
  const lacking = (id: string): readonly Evidence[] =>
    practices.has(id) ? of([...evidence.keys()], ({ verdict, risk }) => verdict === 'breaks' && risk === id) : [];
  const lacks = (id: string, sentence: string): readonly string[] => (practices.has(id) ? [sentence] : []);

  const retries = review.serviceDependencies?.flatMap((dependency) => dependency.retries) ?? [];
  const judged = ['3.1', '3.2', '3.3'].flatMap((id) => evidence.get(id) ?? []).filter(({ rule }) => rule !== undefined);
  const own = [...retries.flatMap(({ by, at }) => (by === 'code' && at ? at : [])), ...judged];
  const libraries = [...new Set(retries.flatMap(({ by, what }) => (by === 'library' ? text(what) : [])))];
  const locks = [...groupBy(review.locks, ({ scope }) => scope).values()].map((same) => {
    const noun = LOCK_NOUNS[same[0].scope];
    return `${count(same.length, noun, noun.replace(/lock|lease/g, '$&s'))}: ${links(same.map(({ at }) => at))}.`;
  });
  const mayLock = review.guidelines.some(({ items }) =>
    items.some(({ hotspots = [] }) => hotspots.some(({ source }) => /\block\b/.test(source))),
  );
  const handMade = lacking('hand-made-lock');
  return {
    2: [
      ...held('2.1', '2.2'),
      ...lacks(
        'no-breaker',
        `${held('2.1').length > 0 ? 'No other' : 'No'} circuit breaker was recognised; a hand-written one may not be.`,
      ),
    ],
    3: [
      own.length > 0 ? `The project's own retries: ${links(own)}.` : "No retry of the project's own was seen.",
      ...(libraries.length > 0 ? [`Libraries that retry by themselves: ${libraries.join(', ')}.`] : []),
      ...lacks('no-retry-budget', 'No retry budget was seen.'),
    ],
    4: held('4.6'),
    6: locks.length + handMade.length > 0 || mayLock ? locks : ['No lock was recognised.'],
    8: handMade.length > 0 ? [`Locks that use no lock library: ${links(handMade)}.`] : [],
    9: [
      ...stated(lacking('no-health-check')),
      ...heldAt('9.2', 'Health endpoints'),
      ...heldAt('9.3', 'Graceful shutdown'),
      ...stated(lacking('capacity')),
    ],
    10: [...held('10.1'), ...stated(lacking('no-decision-record'))],
  };
}
