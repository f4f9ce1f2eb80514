/** Pairs hotspots by the rounds for findings. Hotspots store no traits, so these come from the sources of both versions. */
import { groupBy } from '../base/group-by.ts';
import { findingRounds, pair, type Exists, type Identity } from '../baseline/index.ts';
import { baselineKeyOf } from './findings.ts';
import { parserOf, type Version } from './follow-edits.ts';
import { traitsIn, type Reported } from './traits.ts';

type Item = Reported & Pick<Identity, 'fingerprint'>;

/** Maps current items to their earlier partners, one to one. `open` are all current ones: a call without one may have been fixed. */
export function pairHotspots<T extends Item>(
  earlier: Version<T>,
  current: Version<T>,
  open: readonly T[],
  exists: Exists,
): ReadonlyMap<T, T> {
  const partners = pair(identitiesOf(earlier, []), identitiesOf(current, open), findingRounds(exists));
  return new Map([...partners].map(([now, before]) => [now.item, before.item]));
}

interface Identified<T> extends Identity {
  readonly item: T;
}

function identitiesOf<T extends Item>({ unpaired, textOf }: Version<T>, open: readonly T[]): readonly Identified<T>[] {
  const fileAt = parserOf(textOf);
  const openIn = groupBy(open, ({ location }) => location.path);
  return [...groupBy(unpaired, ({ location }) => location.path)].flatMap(([path, items]) => {
    const file = fileAt(path);
    if (file === undefined) return [];
    const traitsOf = traitsIn(file, openIn.get(path) ?? [], fileAt);
    return items.map((item) => ({
      item,
      path,
      rule: item.rule,
      fingerprint: item.fingerprint,
      key: baselineKeyOf(item, file),
      traits: traitsOf(item),
    }));
  });
}
