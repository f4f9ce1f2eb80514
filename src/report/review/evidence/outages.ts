/** What fails with each dependency: the entry points that were traced to it. */
import type { Review, ServiceDependency } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import type { Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';

const MAX_ROWS = 8;
const MAX_EXAMPLES = 3;

/** The most needed dependencies first. Those with no traced entry point share a sentence. */
export function outageBlocks(review: Review, { text, code, strong, table, paragraph }: Markup): readonly string[] {
  const peers = [...groupBy(review.serviceDependencies ?? [], ({ peer }) => peer)]
    .map(([peer, uses]) => ({ peer, uses, failing: failingEntryPoints(uses, review) }))
    .sort((a, b) => b.failing.length - a.failing.length);
  const traced = peers.filter(({ failing }) => failing.length > 0);
  const rows = traced.slice(0, MAX_ROWS).map(({ peer, uses, failing }) => ({
    cells: [strong(peer), `${count(failing.length, 'entry point')}: ${firstOf(failing.map(code), MAX_EXAMPLES)}`, text(whenSlow(uses))],
  }));
  const untraced = peers.filter(({ failing }) => failing.length === 0).map(({ peer }) => peer);
  const notes = [
    traced.length > MAX_ROWS && `The appendix has ${count(traced.length - MAX_ROWS, 'more dependency', 'more dependencies')}.`,
    untraced.length > 0 &&
      `No entry point was traced to ${firstOf(untraced, MAX_ROWS)}; some may still depend on ${untraced.length > 1 ? 'them' : 'it'}.`,
  ].filter(Boolean);
  return [table(['Dependency', 'What fails with it', 'If it stalls'], rows), notes.length > 0 ? paragraph(text(notes.join(' '))) : ''];
}

/** Their names. An entry point that reaches the peer through several services counts once. */
function failingEntryPoints(uses: readonly ServiceDependency[], { services = [] }: Review): readonly string[] {
  const entryPoints = uses
    .flatMap(({ failsWith }) => failsWith)
    .flatMap(({ service, entryPoints: indexes }) => {
      const all = services.find(({ name }) => name === service)?.entryPoints ?? [];
      return indexes.flatMap((index) => all[index] ?? []);
    });
  return [...new Set(entryPoints)].map(({ name }) => name);
}

function whenSlow(uses: readonly ServiceDependency[]): string {
  const timeouts = uses.flatMap((use) => use.timeouts);
  const unlimited = timeouts.filter(({ state }) => state === 'none');
  if (unlimited.length > 0) return unlimited.length === timeouts.length ? 'Calls hang: no timeout' : 'Some calls hang: no timeout';
  const limits = [...new Set(timeouts.map((timeout) => (timeout.state === 'unknown' ? 'unknown' : timeout.text)))];
  return `Timeout: ${firstOf(limits, MAX_EXAMPLES, '; ') || 'unknown'}`;
}
