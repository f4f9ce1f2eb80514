/** Types and saves in several editors, which take turns lint by lint, so that a change in the machine's speed reaches them all. */
import { fork } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { scratch } from '../speed/scratch.ts';

export interface Contestant {
  readonly config: 'parser' | 'typed' | 'editor' | 'recommended';
  /** The module URL of the plugin that has the config. */
  readonly plugin?: string;
  /** Further saves of the files in turn, with a reading of the heap for each fifty. */
  readonly edits?: number;
}

/** CPU milliseconds, and megabytes for `heaps`. A save is timed by the keystroke after it. */
export type Costs = Readonly<Record<'opens' | 'keystrokes' | 'saves' | 'heaps', number[]>>;

interface Editor {
  readonly costs: Costs;
  readonly edits: number;
  /** The cost of a lint or, without a text, the live heap. */
  readonly ask: (message: { readonly filePath?: string; readonly text?: string }) => Promise<number>;
  readonly stop: () => void;
}

type Original = readonly [filePath: string, text: string];

const KEYSTROKES = 12;
const SAVES = 2;
const EDITS_PER_READING = 50;
const SESSION = path.join(import.meta.dirname, 'typing-session.mjs');

/** Edits `files` in `root`, and restores them. */
export async function takeTurns<Named extends Readonly<Record<string, Contestant>>>(
  root: string,
  files: readonly string[],
  contestants: Named,
): Promise<Readonly<Record<keyof Named, Costs>>> {
  const originals = files.map((file): Original => [path.join(root, file), readFileSync(path.join(root, file), 'utf8')]);
  const editors = new Map<string, Editor>();
  try {
    for (const [name, contestant] of Object.entries<Contestant>(contestants)) editors.set(name, await startEditor(root, contestant));
    await typeAndSave([...editors.values()], originals);
    for (const editor of editors.values()) await readHeaps(editor, originals);
    return Object.fromEntries(editors.entries().map(([name, { costs }]) => [name, costs])) as Record<keyof Named, Costs>;
  } finally {
    for (const { stop } of editors.values()) stop();
    for (const [filePath, text] of originals) writeFileSync(filePath, text);
  }
}

async function typeAndSave(editors: readonly Editor[], originals: readonly Original[]): Promise<void> {
  let count = 0;
  const lintInTurn = async (kind: keyof Costs, filePath: string, text: string): Promise<void> => {
    const first = count % editors.length;
    for (const { costs, ask } of [...editors.slice(first), ...editors.slice(0, first)]) costs[kind].push(await ask({ filePath, text }));
  };
  for (const [filePath, text] of originals) await lintInTurn('opens', filePath, text);
  for (const [filePath, text] of originals) {
    for (let key = 0; key < KEYSTROKES; key += 1) await lintInTurn('keystrokes', filePath, typed(text, ++count));
    for (let save = 0; save < SAVES; save += 1) {
      writeFileSync(filePath, typed(text, count));
      await lintInTurn('saves', filePath, typed(text, ++count));
    }
  }
}

async function readHeaps({ edits, ask, costs }: Editor, originals: readonly Original[]): Promise<void> {
  for (let edit = 1; edit <= edits; edit += 1) {
    const [filePath = '', text = ''] = originals[edit % originals.length] ?? [];
    writeFileSync(filePath, typed(text, edit));
    await ask({ filePath, text: typed(text, edit + 1) });
    if (edit % EDITS_PER_READING === 0) costs.heaps.push(await ask({}));
  }
}

/** Adds a declaration in the middle of the file, whose name differs for each count. */
function typed(text: string, count: number): string {
  const starts = [...text.matchAll(/^[ \t]+const \w+ = await /gm)];
  const at = starts[starts.length >> 1]?.index ?? text.length;
  return `${text.slice(0, at)}\nconst typed${count} = 1;\n${text.slice(at)}`;
}

async function startEditor(root: string, { edits = 0, ...contestant }: Contestant): Promise<Editor> {
  const env = { ...process.env, FALLACIES_CACHE_LOCATION: mkdtempSync(path.join(scratch, 'cache-')) };
  const child = fork(SESSION, [JSON.stringify({ root, ...contestant })], { env, execArgv: ['--expose-gc'] });
  let reply = Promise.withResolvers<number>();
  child.on('message', (value) => reply.resolve(Number(value)));
  child.on('exit', (code) => reply.reject(new Error(`the editor with the config ${contestant.config} ended with ${String(code)}`)));
  await reply.promise;
  return {
    costs: { opens: [], keystrokes: [], saves: [], heaps: [] },
    edits,
    ask: (message) => {
      reply = Promise.withResolvers();
      child.send(message);
      return reply.promise;
    },
    stop: () => child.kill(),
  };
}
