/** Types and saves in the same files under the bare parser, typed typescript-eslint and our configs, and compares their CPU time. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { spread } from '../speed/spread.ts';
import { evenlySpaced, filesByContext, LIBRARY } from './setup.ts';
import { takeTurns, type Contestant, type Costs } from './take-turns.ts';

const FILES = 5;
const MIN_LINES = 150;

/** Edits files in `root`. `base` is another built checkout. */
export async function compareTyping(root: string, base: string | undefined, edits: number): Promise<void> {
  const files = await filesToType(root);
  console.log(files.join('\n'));
  const costs = await takeTurns(root, files, {
    parser: { config: 'parser' },
    'typed typescript-eslint': { config: 'typed' },
    project: { config: 'recommended', plugin: LIBRARY },
    editor: { config: 'editor', plugin: LIBRARY, edits },
    ...(base !== undefined && { 'editor of --base': editorOf(base) }),
  });
  const { parser } = costs;
  console.log('CPU milliseconds; a keystroke and a save are medians');
  console.table(Object.fromEntries(Object.entries(costs).map(([name, one]) => [name, rowOf(one, parser)])));
  const { heaps } = costs.editor;
  if (heaps.length > 0) console.log(`live heap under editor after each 50 saves: ${heaps.map(Math.round).join(', ')} MB`);
}

function editorOf(checkout: string): Contestant {
  return { config: 'editor', plugin: pathToFileURL(path.resolve(checkout, 'dist/index.js')).href };
}

/** The medians under `configs.editor`, as multiples of a keystroke under the parser alone. Edits files in `root`. */
export async function typingRatios(root: string): Promise<Readonly<Record<'keystroke' | 'save', number>>> {
  const files = await filesToType(root);
  const { parser, editor } = await takeTurns(root, files, { parser: { config: 'parser' }, editor: { config: 'editor', plugin: LIBRARY } });
  return { keystroke: timesParser(editor.keystrokes, parser), save: timesParser(editor.saves, parser) };
}

function timesParser(costs: readonly number[], parser: Costs): number {
  return Number((spread(costs).median / spread(parser.keystrokes).median).toFixed(1));
}

export async function filesToType(root: string): Promise<readonly string[]> {
  const files = evenlySpaced(
    (await filesByContext(root))('server').filter((file) => isWorthTyping(path.join(root, file))),
    FILES,
  );
  if (files.length === 0) throw new Error(`no TypeScript server file has ${MIN_LINES} lines and an await`);
  return files;
}

function isWorthTyping(file: string): boolean {
  const text = readFileSync(file, 'utf8');
  return /\.[cm]?ts$/.test(file) && text.includes('await ') && text.split('\n').length >= MIN_LINES;
}

function rowOf({ opens, keystrokes, saves }: Costs, parser: Costs): Record<string, number> {
  return {
    'open all': Math.round(opens.reduce((sum, one) => sum + one, 0)),
    keystroke: Math.round(spread(keystrokes).median),
    'keystroke / parser': timesParser(keystrokes, parser),
    save: Math.round(spread(saves).median),
    'save / parser': timesParser(saves, parser),
    'slowest save': Math.round(spread(saves).max),
  };
}
