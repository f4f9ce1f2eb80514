import { entriesIn } from '../../src/models/entries/index.ts';
import { latencyOfEntry } from '../../src/recognisers/latency/entry-latencies.ts';
import { programOf } from './program.ts';

/** The worst case of each entry point in `path` that waits for a remote call. */
export function entryLatencies(files: Readonly<Record<string, string>>, path: string) {
  const program = programOf(files);
  const unit = program.unit(path);
  return unit === undefined ? [] : entriesIn(program, unit).flatMap((entry) => latencyOfEntry(program, unit, entry) ?? []);
}
