/** One row for each dependency, with its timeouts and retries. */
import type { Retry, Review, ServiceDependency, Timeout } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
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
      const retries = [...new Set(uses.flatMap(retriesOf))];
      const [example] = uses.flatMap(({ at }) => at);
      return {
        cells: [text(uses[0].peer), timeoutCell(timeouts, markup), firstOf(retries, PER_CELL, '; '), example ? place(example) : ''],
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

function retriesOf({ retries, meshAttempts }: ServiceDependency): readonly string[] {
  const extent = (attempts: Retry['attempts']): string => {
    if (typeof attempts === 'number') return ` (${count(attempts, 'attempt')})`;
    return attempts === 'endless' ? ' (no limit seen)' : '';
  };
  return [
    ...retries
      .filter(({ attempts }) => attempts !== 1)
      .map(({ by, attempts }) => `${by === 'library' ? 'its library' : 'the code'} retries${extent(attempts)}`),
    ...(meshAttempts === undefined ? [] : [`the mesh retries${extent(meshAttempts)}`]),
  ];
}
