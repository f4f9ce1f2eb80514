/** One row for each dependency, with its timeouts and retries. */
import type { Review, ServiceDependency, Timeout } from '../../../../checklist/index.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';

const PER_CELL = 2;
const HEAD = ['Dependency', 'Timeout', 'Retries', 'For example'];

/** Payment providers first, then by the number of calls. */
export function dependencyBlocks({ serviceDependencies = [] }: Review, visible: number, markup: Markup): readonly string[] {
  const { text, place, grid, fold } = markup;
  const weightOf = (uses: readonly ServiceDependency[]): number =>
    uses.some(({ payments }) => payments) ? Number.MAX_SAFE_INTEGER : uses.reduce((sum, { calls }) => sum + calls, 0);
  // A service that only receives messages is no call's target. The broker has the row.
  const called = serviceDependencies.filter(({ peerKind, kind }) => peerKind !== 'service' || kind === 'sync');
  const rows = [...groupBy(called, ({ peer }) => peer).values()]
    .sort((a, b) => weightOf(b) - weightOf(a))
    .map((uses) => {
      const timeouts = uses.flatMap((use) => use.timeouts);
      const retries = retriesOf(uses);
      const [example] = uses.flatMap(({ at }) => at);
      return {
        cells: [text(uses[0].peer), timeoutCell(timeouts, markup), retries.join('; '), example ? place(example) : ''],
      };
    });
  const rest = rows.slice(visible);
  return [grid(HEAD, rows.slice(0, visible)), rest.length > 0 ? fold(`${rest.length} more`, grid(HEAD, rest)) : ''];
}

function timeoutCell(timeouts: readonly Timeout[], { text, strong }: Markup): string {
  const judged = timeouts.filter(({ state }) => state !== 'not-applicable');
  const limits = judged.filter(({ state }) => state === 'set' || state === 'default');
  const missing = judged.filter(({ state }) => state === 'none');
  const known = [...new Set(limits.map((limit) => (limit.ms === undefined ? 'timeout set' : text(limit.text))))];
  if (missing.length > 0) return strong(missing.length === judged.length ? 'no timeout' : 'no timeout on some calls');
  const unseen = limits.length === 0 ? ['timeout not seen'] : limits.length < judged.length ? ['not seen on some calls'] : [];
  return [firstOf(known, PER_CELL, '; '), ...unseen].filter(Boolean).join('; ');
}

/** One phrase for each layer that retries. Different limits belong to different calls. */
function retriesOf(uses: readonly ServiceDependency[]): readonly string[] {
  const layers = uses.flatMap(({ retries, meshAttempts }) => [
    ...retries.map(({ by, attempts }) => ({ who: by === 'library' ? 'its library' : 'the code', attempts })),
    ...(meshAttempts === undefined ? [] : [{ who: 'the mesh', attempts: meshAttempts }]),
  ]);
  const retrying = layers.filter(({ attempts }) => attempts !== 1);
  return [...groupBy(retrying, ({ who }) => who)].map(([who, same]) => {
    const limits = [...new Set(same.flatMap(({ attempts }) => (typeof attempts === 'number' ? attempts : [])))].sort((a, b) => a - b);
    if (same.some(({ attempts }) => attempts === 'endless')) return `${who} retries (no limit seen)`;
    return limits.length === 0 ? `${who} retries` : `${who} retries (${limits.join(' or ')} attempts)`;
  });
}
