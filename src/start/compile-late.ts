import { setFlagsFromString } from 'node:v8';

/** Bytes of bytecode that a function runs before it is compiled for speed; V8 11 has 67,584. */
const budget = 200_000;
/** Bytes of bytecode that are inlined into one function; V8 11 has 920. Less of it makes compiling cheaper. */
const inlined = 150;

/**
 * A check lasts seconds and runs a large program once: compiling early what seems hot took V8 11 (Node 20) as much time as the
 * check itself, on a second core or in turn with it. Later versions have another tier in between, and no such flag.
 *
 * What was compiled is kept: V8 forgets functions that have not run for a while, and with them the top of each module, which
 * the next run would compile again because it was missing in what this one left.
 */
export function compileLate(): void {
  setFlagsFromString('--no-flush-bytecode');
  if (process.versions.v8.startsWith('11.')) setFlagsFromString(`--interrupt-budget=${String(budget)} --max-inlined-bytecode-size-cumulative=${String(inlined)}`);
}
