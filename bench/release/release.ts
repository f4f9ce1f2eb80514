/** Compares the cost of this checkout with that of another. The two alternate, so that a slow spell affects both. */
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { typingRatios } from '../editor/compare-typing.ts';
import { saveWithCall, type SaveCost } from '../editor/edit-files.ts';
import type { LanguageServer } from '../editor/language-server.ts';
import { chooseFiles, startWithPlugin } from '../editor/setup.ts';
import { measureGrowth } from '../scale/scale.ts';
import { scratch } from '../speed/scratch.ts';
import { check, contestants, review, type Contestant } from '../speed/contestants.ts';
import { EditedCopy } from '../speed/edited-copy.ts';
import { measure, type Measurement } from '../speed/measure.ts';
import { ratioSpread, spread } from '../speed/spread.ts';
import { compareRatios, documentedRatios, type Ratios } from './parser-ratios.ts';

const PARTS = ['cli', 'editor', 'parser', 'scale'];
const MEASUREMENTS = new URL('../measurements.md', import.meta.url);
const USAGE = `npm run bench -- release DIR --base CHECKOUT --edit FILE    compares time and memory with another built checkout
  --runs N             rounds of the command line (default: 5)
  --only PART          ${PARTS.join(', ')} (default: all); scale needs no other argument`;

/** A checkout, its own copy of the repository, and its measurements. */
interface Side {
  readonly dist: string;
  readonly copy: EditedCopy;
  readonly cold: Measurement[];
  readonly reviews: Measurement[];
  readonly edited: Measurement[];
  readonly saves: SaveCost[];
}
type Sides = readonly [own: Side, base: Side];

export async function main(args: string[]): Promise<void> {
  const {
    values: { base, edit, runs, only },
    positionals: [directory],
  } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      base: { type: 'string' },
      edit: { type: 'string' },
      runs: { type: 'string', default: '5' },
      only: { type: 'string' },
    },
  });
  if (only === 'scale') return measureGrowth();
  if (directory === undefined || base === undefined || edit === undefined) throw new Error(USAGE);
  if (!/^[1-9]\d*$/.test(runs) || ![undefined, ...PARTS].includes(only)) throw new Error(USAGE);
  const includes = (part: string): boolean => only === undefined || only === part;
  const folder = path.basename(path.resolve(directory));
  const documented = includes('parser') ? documentedRatios(readFileSync(MEASUREMENTS, 'utf8'), folder) : undefined;
  const side = (name: string, checkout: string): Side => {
    const dist = path.resolve(checkout, 'dist');
    if (!existsSync(dist)) throw new Error(`there is no ${dist}; build that checkout first`);
    return { dist, copy: new EditedCopy(directory, edit, path.join(scratch, name)), cold: [], reviews: [], edited: [], saves: [] };
  };
  const sides: Sides = [side('own', path.resolve(import.meta.dirname, '../..')), side('base', base)];
  console.log(
    `Medians, this checkout / base (least to greatest ratio of a pair); node ${process.version}, ${os.availableParallelism()} cores`,
  );
  if (includes('cli')) await compareCommands(sides, Number(runs));
  if (includes('editor')) await compareSaves(sides);
  if (documented !== undefined) await compareWithDocs(sides[0], documented, Number(runs));
  if (includes('scale')) await measureGrowth();
}

async function compareWithDocs(own: Side, documented: Ratios, runs: number): Promise<void> {
  const { root } = own.copy;
  const checks: number[] = [];
  const parses: number[] = [];
  for (let round = 0; round < runs; round += 1) {
    for (const parse of contestants(root, ['parse'], scratch)) parses.push((await measure(parse, root, scratch)).cpuSeconds);
    checks.push((await run(own, check('check', 'check', root, scratch), root)).cpuSeconds);
  }
  const { keystroke, save } = await typingRatios(root);
  const { lines, holds } = compareRatios(
    { 'Cold check': ratioSpread(checks, parses).median, Keystroke: keystroke, Save: save },
    documented,
  );
  console.log(lines.join('\n'));
  if (!holds) process.exitCode = 1;
}

async function compareCommands(sides: Sides, runs: number): Promise<void> {
  for (let round = 0; round < runs; round += 1) {
    const cacheOf = ({ copy }: Side): string => `${copy.root}-cache-${round}`;
    const runCheck = (side: Side, target: string): Promise<Measurement> =>
      run(side, check('check', 'check', target, scratch), side.copy.root, cacheOf(side));
    for (const side of alternate(sides, round)) side.cold.push(await runCheck(side, side.copy.root));
    for (const side of alternate(sides, round)) {
      side.copy.edit();
      side.edited.push(await runCheck(side, side.copy.file));
    }
    for (const side of alternate(sides, round))
      side.reviews.push(await run(side, review('review', side.copy.root, scratch), side.copy.root));
  }
  printCosts('cold check', sides, ({ cold }) => cold);
  print('check FILE, CPU seconds', sides, ({ edited }) => edited.map((one) => one.cpuSeconds));
  print('check FILE, wall seconds', sides, ({ edited }) => edited.map((one) => one.seconds));
  printCosts('cold review', sides, ({ reviews }) => reviews);
}

/** Runs the command with the build of one checkout, by default with an empty cache. */
function run({ dist }: Side, command: Contestant, root: string, cache = mkdtempSync(path.join(scratch, 'cache-'))): Promise<Measurement> {
  const args = command.args.with(0, path.join(dist, 'cli.js'));
  return measure({ ...command, title: `${command.title} of ${dist}`, args, cache }, root, scratch);
}

async function compareSaves(sides: Sides): Promise<void> {
  const { serverFiles } = await chooseFiles(sides[0].copy.root);
  const editors: (Side & { readonly server: LanguageServer })[] = [];
  try {
    for (const side of sides) {
      const plugin = pathToFileURL(path.join(side.dist, 'index.js')).href;
      editors.push({ ...side, server: await startWithPlugin(side.copy.root, plugin, 'project', scratch) });
    }
    for (const [index, file] of serverFiles.entries()) {
      for (const { server, copy, saves } of alternate(editors, index)) {
        saves.push(await saveWithCall(server, copy.root, file, readFileSync(path.join(copy.root, file), 'utf8')));
      }
    }
  } finally {
    for (const { server } of editors) server.stop();
  }
  if (!sides.every(({ saves }) => saves.some((one) => one.reported)))
    throw new Error('no added call was reported, so the times mean nothing');
  for (const step of ['open', 'keystroke', 'save'] as const)
    print(`editor ${step}, CPU seconds`, sides, ({ saves }) => saves.map((one) => one[step]));
  print('all saves, CPU seconds', sides, ({ saves }) => [saves.reduce((sum, { save }) => sum + save, 0)]);
}

function alternate<T>(items: readonly T[], round: number): readonly T[] {
  return round % 2 === 0 ? items : items.toReversed();
}

function printCosts(title: string, sides: Sides, costs: (side: Side) => readonly Measurement[]): void {
  print(`${title}, CPU seconds`, sides, (side) => costs(side).map((one) => one.cpuSeconds));
  print(`${title}, wall seconds`, sides, (side) => costs(side).map((one) => one.seconds));
  print(`${title}, peak MB`, sides, (side) => costs(side).map((one) => one.megabytes));
}

function print(title: string, [own, base]: Sides, figures: (side: Side) => readonly number[]): void {
  const { median, min, max } = ratioSpread(figures(own), figures(base));
  const medians = [own, base].map((side) => spread(figures(side)).median.toPrecision(4)).join(' / ');
  console.log(`${title.padEnd(32)}${medians} = ${median.toFixed(2)} (${min.toFixed(2)} to ${max.toFixed(2)})`);
}
