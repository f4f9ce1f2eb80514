import type { Dependency, EntryPoint, Retry, Review } from '../../checklist/index.ts';
import { places, type PlaceLink } from './markdown-place.ts';
import { code, count, section, table, text } from './markdown-text.ts';

export function fallacyTable({ fallacies }: Review): string {
  const found = fallacies.filter(({ critical, high, medium, low, accepted }) => critical + high + medium + low + accepted > 0);
  if (found.length === 0) return 'None.';
  return table(
    ['Fallacy', 'Critical', 'High', 'Medium', 'Low', 'Accepted'],
    found.map(({ fallacy, critical, high, medium, low, accepted }) => [fallacy, ...[critical, high, medium, low, accepted].map(String)]),
  );
}

const PLACES = 3;

export function dependencySection({ dependencies }: Review, link: PlaceLink): string {
  if (dependencies.length === 0) return section('## Remote dependencies', 'None was seen.');
  const head = ['Dependency', 'Kind', 'Calls', 'Effective timeout', 'Attempts', 'Backoff', 'Jitter', 'Worst case', 'Idempotency', 'Where'];
  return section('## Remote dependencies', table(head, dependencies.map((row) => dependencyRow(row, link))));
}

function dependencyRow(row: Dependency, link: PlaceLink): readonly string[] {
  const { name, library, kind, calls, timeouts, idempotency, at } = row;
  const retries = row.retries.filter((retry, index) => row.retries.findIndex((other) => isAlike(retry, other)) === index);
  const version = library.version === undefined ? '' : ` ${text(library.version)}`;
  const timeout = timeouts.map((one) => `${text(one.text)}${timeouts.length > 1 ? ` ×${one.sites}` : ''}`);
  const column = (cell: (retry: Retry) => string): string => retries.map(cell).join('<br>') || '–';
  return [
    `${code(name)}<br>${text(library.title)}${version}`,
    kind,
    calls === 0 ? 'none seen' : String(calls),
    timeout.join('<br>'),
    retries.length === 0 ? 'no retry seen' : column((retry) => attemptsText(retry, row.retries, link)),
    column(({ backoff }) => backoff),
    column(({ jitter }) => jitter),
    latencyText(row),
    idempotency,
    places(at, link, PLACES),
  ];
}

function latencyText({ latency, timeouts }: Dependency): string {
  if (latency === undefined) return '–';
  const { amplification } = latency;
  // Why stands in the column of the timeout.
  const isSaid = latency.state === 'unknown' && latency.ms === undefined && timeouts.every(({ state }) => state === 'unknown');
  return `${isSaid ? 'unknown' : text(latency.text)}${amplification === undefined || amplification === 1 ? '' : `<br>up to ${String(amplification)} requests`}`;
}

const ENTRIES = 25;

export function entrySection({ entries }: Review, link: PlaceLink): string {
  if (entries.length === 0) return section('## Entry points', 'None was seen that waits for a remote call.');
  const rows = entries.slice(0, ENTRIES).map((entry) => entryRow(entry, link));
  const more = entries.length > ENTRIES ? `${count(entries.length - ENTRIES, 'more entry point', 'more entry points')}, none worse: the JSON has all.` : '';
  return section('## Entry points', table(['Entry point', 'Run by', 'Worst case', 'Given up after', 'Remote requests', 'Waits for', 'Where'], rows), more);
}

function entryRow({ name, by, at, latency, bound, requests: { seen, more }, calls }: EntryPoint, link: PlaceLink): readonly string[] {
  const names = [...new Set(calls.map((call) => call.name))];
  const rest = names.length > PLACES ? [`${names.length - PLACES} more`] : [];
  const given = bound === undefined ? '–' : `${text(bound.text)}, ${code(bound.by)} ${link(bound.at)}`;
  return [code(name), by, text(latency.text), given, more ? `${seen} or more` : String(seen), [...names.slice(0, PLACES).map(code), ...rest].join('<br>'), link(at)];
}

function isAlike(a: Retry, b: Retry): boolean {
  return (['by', 'what', 'attempts', 'backoff', 'jitter'] as const).every((key) => a[key] === b[key]);
}

/** With the places of all that are like it: a line for each would read as layers that multiply. */
function attemptsText(retry: Retry, all: readonly Retry[], link: PlaceLink): string {
  const at = all.filter((other) => isAlike(retry, other)).flatMap((other) => other.at ?? []);
  return `${retry.attempts} (${retry.by === 'library' ? 'by itself' : `${text(retry.what)}${at.length > 0 ? `, ${places(at, link, 1)}` : ''}`})`;
}
