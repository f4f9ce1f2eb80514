/** What tells the main file of a process from a module of a library. */
import { SERVER_START_CALL } from '../../link/heuristics/entry-points.ts';
import { callsNamed } from '../../link/ir/calls.ts';
import { locate, type FileUnit } from '../../link/ir/unit.ts';
import { entriesIn } from '../../models/entries/entries.ts';
import { calleeText } from '../../link/values/name.ts';
import type { Program } from '../../link/values/program.ts';
import { deliveryOf } from './entry-delivery.ts';
import type { ModuleOutline } from './facts.ts';
import { functionHostOf } from './function-host.ts';
import { importedBy } from '../../link/callgraph/used-files.ts';

/** `server.build().listen(port)`, `server.bindAsync(address)`, `NestFactory.createMicroservice(App)`. */
const STARTS = ['listen', 'bindAsync', 'createMicroservice', 'startAllMicroservices', 'startStandaloneServer'];

export const NO_OUTLINE: ModuleOutline = { imports: [], hasExports: true, entries: [] };

export function outlineOf(program: Program, unit: FileUnit): ModuleOutline {
  // `history.listen(() => …)` subscribes, and opens no port.
  const start =
    callsNamed(unit, STARTS).find((call) => unit.argument(call, 0)?.kind !== 'function') ??
    callsNamed(unit, ['serve', 'start', 'run']).find((call) => SERVER_START_CALL.test(calleeText(unit, call)));
  return {
    imports: importedBy(program, unit).map(({ path }) => path),
    hasExports: unit.facts.exports.some(({ kind }) => kind !== 'type'),
    entries: entriesIn(program, unit).map((entry) => ({
      by: entry.by,
      location: locate(unit, entry.span),
      delivery: deliveryOf(program, unit, entry),
    })),
    host: functionHostOf(program, unit),
    start: start && locate(unit, start.span),
  };
}
