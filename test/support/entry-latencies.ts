import { entriesIn, nameOfEntry } from '../../src/models/entries/index.ts';
import { latencyOfEntry, timeOfEntry } from '../../src/recognisers/latency/entry-latencies.ts';
import { programOf } from './program.ts';

/** The worst case of each entry point in `path` that waits for a remote call, with its name and its requests. */
export function entryLatencies(files: Readonly<Record<string, string>>, path: string) {
  const program = programOf(files);
  const unit = program.unit(path);
  if (unit === undefined) return [];
  return entriesIn(program, unit).flatMap((entry) => {
    const latency = latencyOfEntry(program, unit, entry);
    const { requests } = timeOfEntry(program, entry, { isShown: true });
    return latency ? [{ ...latency, requests, entry: { what: nameOfEntry(unit, entry), by: entry.by } }] : [];
  });
}
