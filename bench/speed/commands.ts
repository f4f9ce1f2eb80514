/** Prints the manual's table of times: each of our main commands once, beside the parse and typed typescript-eslint. */
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { filesToType } from '../editor/compare-typing.ts';
import { takeTurns, type Costs } from '../editor/take-turns.ts';
import { LIBRARY } from '../editor/setup.ts';
import { check, contestants, review, typedEslint, type Contestant } from './contestants.ts';
import { EditedCopy } from './edited-copy.ts';
import { attempt } from './panel.ts';
import type { Outcome } from './panel-table.ts';
import { scratch } from './scratch.ts';
import { spread } from './spread.ts';

const USAGE = `npm run bench -- commands DIR…    times check, fix, a pull request, review, ESLint and the editor
  --cap SECONDS    the wall time after which a command is stopped (default: 240)`;

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { cap: { type: 'string', default: '240' } } });
  if (positionals.length === 0 || !/^[1-9]\d{0,5}$/.test(values.cap)) throw new Error(USAGE);
  const rows = new Map<string, string[]>();
  for (const [index, directory] of positionals.entries()) {
    for await (const [title, cell] of cellsOf(directory, path.join(scratch, `product-${index}`), Number(values.cap))) {
      console.error(`${directory}: ${title}: ${cell}`);
      rows.set(title, [...(rows.get(title) ?? []), cell]);
    }
  }
  console.log(`CPU time of one run each; node ${process.version}, ${os.availableParallelism()} cores of ${os.cpus()[0]?.model}\n`);
  console.log(
    `| Task | ${positionals.map((directory) => path.basename(directory)).join(' | ')} |\n|---|${'--:|'.repeat(positionals.length)}`,
  );
  for (const [title, cells] of rows) console.log(`| ${title} | ${cells.join(' | ')} |`);
}

/** `folder` takes the copy and the caches. */
async function* cellsOf(directory: string, folder: string, capSeconds: number): AsyncGenerator<readonly [title: string, cell: string]> {
  const files = await filesToType(path.resolve(directory));
  const copy = new EditedCopy(directory, files[0] ?? '', path.join(folder, 'copy'));
  const { root } = copy;
  for (const entrant of entrantsFor(copy, folder)) yield [entrant.title, commandCell(await attempt(entrant, root, capSeconds))];
  const { ours, typed } = await takeTurns(root, files, { ours: { config: 'editor', plugin: LIBRARY }, typed: { config: 'typed' } });
  yield ['The editor with `configs.editor`', editorCell(ours)];
  yield ['The editor with typed typescript-eslint', editorCell(typed)];
}

/** In this order, since those that come from `checked` share its cache. */
function entrantsFor(copy: EditedCopy, folder: string): readonly Contestant[] {
  const { root } = copy;
  const first = (group: 'parse' | 'eslint-project', title: string): Contestant[] =>
    contestants(root, [group], folder)
      .slice(0, 1)
      .map((entrant) => ({ ...entrant, title }));
  const checked = check('check', '`check`, with an empty cache', root, folder);
  return [
    ...first('parse', 'Parsing every source file'),
    checked,
    { ...checked, title: '`check` again' },
    {
      ...checked,
      title: '`fix --unsafe --dry-run` after that',
      args: [...checked.args.slice(0, 1), 'fix', '--unsafe', '--dry-run'],
      accepted: [0, 1],
    },
    { ...checked, title: 'A pull request after that', args: [...checked.args, '--new-since', 'HEAD'], prepare: () => copy.edit() },
    review('`review`, with an empty cache', root, folder),
    ...first('eslint-project', 'ESLint with `configs.recommended`, with an empty cache'),
    typedEslint('ESLint with typed typescript-eslint', root, folder),
  ];
}

function commandCell(outcome: Outcome): string {
  if (typeof outcome === 'string') return outcome;
  return `${outcome.cpuSeconds.toFixed(1)} s, ${Math.round(outcome.megabytes).toLocaleString('en')} MB`;
}

function editorCell({ opens, keystrokes, saves }: Costs): string {
  const opening = opens.reduce((sum, one) => sum + one, 0) / 1000;
  return `${opening.toFixed(1)} s, ${Math.round(spread(keystrokes).median)} ms, ${Math.round(spread(saves).median)} ms`;
}
