/** Opens, edits and saves files in one language server, and measures its CPU time for each step. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { LanguageServer } from './language-server.ts';

export interface EditPlan {
  readonly root: string;
  readonly browserFile: string | undefined;
  readonly serverFiles: readonly string[];
  /** How often each server file is saved. Only the first round is timed. */
  readonly rounds: number;
}

/** In CPU seconds. */
export interface SaveCost {
  readonly open: number;
  readonly keystroke: number;
  readonly save: number;
  /** Whether the added call was reported. In unused code it is not. */
  readonly reported: boolean;
}

export interface EditCosts {
  /** Includes loading ESLint and the plugin. */
  readonly browser: number | undefined;
  readonly saves: readonly SaveCost[];
  /** Megabytes after each round. */
  readonly heaps: readonly number[];
}

/** The files are restored afterwards. */
export async function editFiles(server: LanguageServer, { root, browserFile, serverFiles, rounds }: EditPlan): Promise<EditCosts> {
  const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
  const browser =
    browserFile === undefined
      ? undefined
      : await cost(server, async () => (await server.open(browserFile, read(browserFile))).diagnostics());
  const originals = new Map(serverFiles.map((file) => [file, read(file)]));
  const saves: SaveCost[] = [];
  const heaps: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    for (const [file, text] of originals) saves.push(await saveWithCall(server, root, file, text, round));
    heaps.push(await server.usage('heap'));
  }
  for (const [file, text] of originals) writeFileSync(path.join(root, file), text);
  return { browser, saves: saves.slice(0, serverFiles.length), heaps };
}

async function cost(server: LanguageServer, step: () => Promise<unknown>): Promise<number> {
  const before = await server.usage('cpu');
  await step();
  return (await server.usage('cpu')) - before;
}

/** Opens the file, changes its text to `original` and a call without a timeout, which no baseline has, and saves it. */
export async function saveWithCall(server: LanguageServer, root: string, file: string, original: string, round = 0): Promise<SaveCost> {
  const text = `${original}\n;await globalThis.fetch('https://rates.shop.io/${round}');`;
  const document = await server.open(file, readFileSync(path.join(root, file), 'utf8'));
  const open = await cost(server, document.diagnostics);
  const keystroke = await cost(server, () => document.change(text).then(document.diagnostics));
  writeFileSync(path.join(root, file), text);
  let reported = false;
  const save = await cost(server, async () => {
    await document.notify('didSave');
    // VS Code starts no lint on a save, so its cost falls on the next keystroke.
    await document.change(`${text} `);
    const lastLine = text.split('\n').length - 1;
    reported = (await document.diagnostics()).some(
      ({ code, range }) => code === 'fallacies/require-timeout' && range.start.line === lastLine,
    );
  });
  await document.notify('didClose');
  return { open, keystroke, save, reported };
}
