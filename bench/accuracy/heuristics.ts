/** Disables and observes name heuristics in the sources loaded by this process. The build has no such switch. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const TOPICS = path.resolve(import.meta.dirname, '../../src/link/heuristics');

/** Every pattern that a topic exports, by its id: `<topic>/<export name>`. */
export async function loadHeuristics(): Promise<Map<string, RegExp>> {
  const heuristics = new Map<string, RegExp>();
  for (const file of readdirSync(TOPICS).filter((name) => name.endsWith('.ts') && name !== 'index.ts')) {
    const topic = (await import(pathToFileURL(path.join(TOPICS, file)).href)) as Record<string, unknown>;
    for (const [name, value] of Object.entries(topic)) {
      if (value instanceof RegExp) heuristics.set(`${path.basename(file, '.ts')}/${name}`, value);
    }
  }
  return heuristics;
}

/** The heuristics with the given ids or topics. Throws if a name selects none. */
export async function selectHeuristics(names: readonly string[]): Promise<RegExp[]> {
  const heuristics = [...(await loadHeuristics())];
  return names.flatMap((name) => {
    const selected = heuristics.filter(([id]) => id === name || id.startsWith(`${name}/`));
    if (selected.length === 0) throw new Error(`unknown heuristic ${name}: expected TOPIC or TOPIC/NAME of src/link/heuristics`);
    return selected.map(([, pattern]) => pattern);
  });
}

/** Makes them match nothing: `test`, `match`, `search` and `replace` all call a pattern's own `exec`. */
export async function disableHeuristics(names: readonly string[]): Promise<void> {
  for (const pattern of await selectHeuristics(names)) pattern.exec = () => null;
}

/** Reports the id of a heuristic each time that it matches. */
export async function watchHeuristics(onMatch: (id: string) => void): Promise<void> {
  for (const [id, pattern] of await loadHeuristics()) {
    const exec = pattern.exec.bind(pattern);
    pattern.exec = (text) => {
      const match = exec(text);
      if (match !== null) onMatch(id);
      return match;
    };
  }
}
