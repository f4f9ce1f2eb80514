/** The entry points that were traced to each dependency. */
import type { Review, ServiceDependency } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import type { Markup } from '../markup.ts';
import { timeoutTexts } from '../appendix/tables.ts';
import { firstOf } from '../phrases.ts';

const MAX_ROWS = 8;
const MAX_EXAMPLES = 3;

/** The most needed dependencies first. Those with no traced entry point share a sentence. */
export function outageBlocks(review: Review, { text, code, strong, table, paragraph }: Markup): readonly string[] {
  const peers = [...groupBy(review.serviceDependencies ?? [], ({ peer }) => peer)]
    .map(([peer, uses]) => ({ peer, uses, reaching: reachingEntryPoints(uses, review) }))
    .sort((a, b) => b.reaching.length - a.reaching.length);
  const traced = peers.filter(({ reaching }) => reaching.length > 0);
  const rows = traced.slice(0, MAX_ROWS).map(({ peer, uses, reaching }) => ({
    cells: [
      strong(peer),
      `At least ${count(reaching.length, 'entry point')}: ${firstOf(reaching.map(code), MAX_EXAMPLES)}`,
      text(firstOf(timeoutTexts(uses.flatMap(({ timeouts }) => timeouts)), MAX_EXAMPLES, '; ')),
    ],
  }));
  const untraced = peers.filter(({ reaching }) => reaching.length === 0).map(({ peer }) => peer);
  const notes = [
    traced.length > MAX_ROWS && `The appendix has ${count(traced.length - MAX_ROWS, 'more dependency', 'more dependencies')}.`,
    untraced.length > 0 &&
      `No entry point was traced to ${firstOf(untraced, MAX_ROWS)}; some may still depend on ${untraced.length > 1 ? 'them' : 'it'}.`,
  ].filter(Boolean);
  return [
    table(['Dependency', 'Seen to reach it', 'Timeouts of the traced calls'], rows),
    notes.length > 0 ? paragraph(text(notes.join(' '))) : '',
  ];
}

/** Their names. An entry point that reaches the peer through several services counts once. */
function reachingEntryPoints(uses: readonly ServiceDependency[], { services = [] }: Review): readonly string[] {
  const entryPoints = uses
    .flatMap(({ failsWith }) => failsWith)
    .flatMap(({ service, entryPoints: indexes }) => {
      const all = services.find(({ name }) => name === service)?.entryPoints ?? [];
      return indexes.flatMap((index) => all[index] ?? []);
    });
  return [...new Set(entryPoints)].map(({ name }) => name);
}
