/** What was analysed, and what could not be. */
import type { Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { alike } from '../../notes.ts';
import { limitedTable, type Markup, type Row, type Section } from '../markup.ts';

/** Every blind spot, with the items that it keeps from passing. */
export function blindSpotSection({ blindSpots = [] }: Review, markup: Markup): Section {
  const { text } = markup;
  const rows = blindSpots.map((spot) => ({
    cells: [text(spot.kind), fileOrLine(spot, markup), text(spot.reason), text(spot.blocks.join(', ')) || '–'],
  }));
  const blocks = limitedTable(markup, ['Blind spot', 'Where', 'Why', 'Blocks items'], rows);
  return { id: 'all-blind-spots', title: `Blind spots (${rows.length})`, blocks };
}

/** Counts of files, calls and results, then the input that could not be used. */
export function coverageSection({ looked }: Review, markup: Markup): Section {
  const { text, code, place, paragraph, list, table } = markup;
  const { contexts, files, remoteCalls, sites, apart, unknown, imports, warnings, notes } = looked;
  const counted = (name: string, ...values: readonly number[]): Row => ({ cells: [text(name), ...values.map(String)] });
  const fileRows = files.filter((row) => row.files > 0).map((row) => counted(row.context, row.files, row.lines, row.judged, row.uncertain));
  const ruleRows = sites
    .filter((row) => row.holds + row.breaks + row.unknown > 0)
    .map((row) => counted(row.rule, row.holds, row.breaks, row.unknown));
  const unknownRows = unknown.reasons.map((row) => ({
    cells: [text(row.reason), String(row.count), text(row.rules.join(', ')), row.at.map(place).join('<br>')],
  }));
  const problems = [
    ...imports.examples.map(({ path, specifier }) => `${code(path)}: cannot resolve ${code(specifier)}`),
    ...warnings.map((warning) => `${fileOrLine(warning, markup)}: ${text(warning.message)}`),
    ...alike(notes).map(text),
  ];
  const byRule = [
    table(['Rule', 'Pass', 'Fail', 'Unknown'], ruleRows),
    ...limitedTable(markup, ['Unknown because', 'Places', 'Rules', 'For example'], unknownRows),
  ];
  const blocks = [
    paragraph(
      `Analysed ${contexts.join(', ')} code: ${count(remoteCalls.calls, 'direct remote call')}, ` +
        `${count(remoteCalls.callsOnClients, 'call')} on ${count(remoteCalls.clients, 'client')}, ` +
        `and ${count(remoteCalls.wrapperCalls, 'call')} through wrappers.`,
    ),
    table(['Context', 'Files', 'Lines', 'Analysed', 'Context uncertain'], fileRows),
    ...apart.map((row) =>
      paragraph(
        `Counted separately, ${row.context} code: ${row.critical} critical, ${row.high} high, ` +
          `${row.medium} medium, ${row.low} low, ${row.unknown} unknown.`,
      ),
    ),
    // The items give the same results, by item instead of by rule.
    ...(markup.concise ? [] : byRule),
    paragraph(`${imports.unresolvedInternal} of ${count(imports.total, 'import')} of the project's own modules could not be resolved.`),
    list(problems.map((content) => ({ content }))),
  ];
  return { id: 'coverage', title: 'What was analysed', blocks };
}

function fileOrLine({ path, line }: { readonly path: string; readonly line?: number }, { code, place }: Markup): string {
  return line === undefined ? code(path) : place({ path, line });
}
