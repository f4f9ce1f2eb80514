/** Reports without `peerAliases` name and group peers differently, so the same code can fail under other names. */
import type { Change, Review, ServiceDependency } from '../model/review.ts';

/** Whether a failure is about a peer whose calls the earlier report lists under another name. */
export function hadOtherName(change: Change, earlier: Review, current: Review): boolean {
  const { path, line } = change.at;
  const before = rowsOf(earlier, change).filter(({ peerAliases }) => peerAliases === undefined);
  const now = rowsOf(current, change);
  return onlyIn(now, before, change).some((row) =>
    before.some(({ peer, libraries, at }) => {
      const wasRegrouped = peer.endsWith('(unresolved)') || !now.some((other) => other.peer === peer);
      const hasPlace = at.some((place) => place.path === path && (wasRegrouped || place.line === line));
      return hasPlace && libraries.some((library) => row.libraries.includes(library));
    }),
  );
}

/** Whether a failure of the earlier report is about a peer name that is no longer used. */
export function lostItsName(change: Change, earlier: Review, current: Review): boolean {
  return onlyIn(rowsOf(earlier, change), rowsOf(current, change), change).some(({ peerAliases }) => peerAliases === undefined);
}

function rowsOf({ serviceDependencies }: Review, { service }: Change): readonly ServiceDependency[] {
  return serviceDependencies.filter((row) => row.service === service);
}

function onlyIn(rows: readonly ServiceDependency[], others: readonly ServiceDependency[], { message }: Change): ServiceDependency[] {
  return rows.filter(({ peer }) => message.includes(` ${peer}`) && !others.some((other) => other.peer === peer));
}
