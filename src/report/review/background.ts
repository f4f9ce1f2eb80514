import type { BackgroundFact, Review } from '../../../checklist/index.ts';
import { limitedTable, type Markup, type Section } from './markup.ts';

/** Pollers, and other work that waits in a table or a queue. */
export function backgroundSection({ background = [] }: Review, markup: Markup): Section {
  const { text, code, place } = markup;
  const cell = (fact: Omit<BackgroundFact, 'state'>): string => text(fact.text) + (fact.at ? `<br>${place(fact.at)}` : '');
  const rows = background.map(({ driver, source, claim, recovery, attempts, delay }) => ({
    cells: [
      driver ? cell(driver) : 'not seen',
      `${text(source.kind)}${source.name === undefined ? '' : ` ${code(source.name)}`}<br>${place(source.at)}`,
      ...[claim, recovery, attempts, delay].map(cell),
    ],
  }));
  const head = ['Driven by', 'Table or queue', 'Claim', 'Recovery', 'Attempts', 'Retry delay'];
  return { id: 'background', title: `Background work (${rows.length})`, blocks: limitedTable(markup, head, rows) };
}
