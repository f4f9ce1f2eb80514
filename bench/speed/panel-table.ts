/** The figures of the panel as a Markdown table. */
import type { Measurement } from './measure.ts';

/** A measurement, or why there is none. */
export type Outcome = Measurement | string;

const COLUMNS = ['Repository', 'Commit', 'Files parsed', 'Parse', '`check`', 'Peak memory', '`check` / parse'];
const BASE_COLUMNS = ['Base `check`', 'Base memory', '`check` / base'];

export function panelHead(hasBase: boolean): string {
  const columns = hasBase ? [...COLUMNS, ...BASE_COLUMNS] : COLUMNS;
  return `${row(columns)}\n|${'---|'.repeat(columns.length)}`;
}

export function panelRow(name: string, commit: string, [parse = '', check = '', base]: readonly Outcome[]): string {
  const files = typeof parse === 'string' ? '' : whole(parse.files ?? 0);
  const own = [name, `\`${commit.slice(0, 8)}\``, files, time(parse), time(check), memory(check), ratio(check, parse, 1)];
  return row(base === undefined ? own : [...own, time(base), memory(base), ratio(check, base, 2)]);
}

function time(outcome: Outcome): string {
  return typeof outcome === 'string' ? outcome : `${outcome.cpuSeconds.toFixed(1)} s`;
}

function memory(outcome: Outcome): string {
  return typeof outcome === 'string' ? '' : `${whole(outcome.megabytes)} MB`;
}

function ratio(of: Outcome, to: Outcome, digits: number): string {
  return typeof of === 'string' || typeof to === 'string' ? '' : (of.cpuSeconds / to.cpuSeconds).toFixed(digits);
}

function whole(value: number): string {
  return Math.round(value).toLocaleString('en-US');
}

function row(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}
