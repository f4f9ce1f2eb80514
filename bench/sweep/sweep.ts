/** Runs two builds on many unlabelled repositories, to show what a change loses, gains and costs. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { changesOf, slowdownOf, totalsOf, type Pair } from './changes.ts';
import { outcomeOf, type Outcome } from './outcome.ts';

const CHECKOUT = path.resolve(import.meta.dirname, '../..');

const command = new Command('sweep')
  .argument('<directory>', 'holds each repository as OWNER+NAME')
  .requiredOption('--base <checkout>', 'a built checkout to compare with')
  .option('--build <checkout>', 'the built checkout to try', CHECKOUT)
  .option('--list <file>', 'one OWNER/NAME a line, and its commit after a tab', path.join(CHECKOUT, 'bench/sweep.tsv'))
  .option('--only <pattern>', 'only the repositories whose name matches this regular expression', '')
  .option('--review', 'also look for internal faults in the review', false)
  .option('--reuse', "take the base's outcomes from its dist/swept; only the second run of a slower repository is then side by side", false)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const options = command.opts<{ base: string; build: string; list: string; only: string; review: boolean; reuse: boolean }>();

function listedFolders(): readonly string[] {
  const names = readFileSync(options.list, 'utf8')
    .split('\n')
    .map((line) => line.trim().split(/\s/)[0] ?? '');
  const only = new RegExp(options.only);
  return names.filter((name) => name !== '' && !name.startsWith('#') && only.test(name)).map((name) => name.replace('/', '+'));
}

/** Outcomes are kept in the build's dist, so that building again discards them. */
async function checked(checkout: string, root: string, mayReuse: boolean): Promise<Outcome> {
  const file = path.resolve(checkout, 'dist/swept', `${path.basename(root)}.json`);
  if (mayReuse && existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as Outcome;
  const outcome = await outcomeOf(checkout, 'check', root);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(outcome));
  return outcome;
}

async function pairFor(root: string): Promise<Pair> {
  const [before, after] = await Promise.all([checked(options.base, root, options.reuse), checked(options.build, root, false)]);
  const inReview = options.review ? (await outcomeOf(options.build, 'review', root)).faults : [];
  return { before, after: { ...after, faults: [...after.faults, ...inReview] } };
}

/** Side by side even with `--reuse`, whose stored times are from another day. */
async function timedAgain(root: string): Promise<Pair> {
  const [before, after] = await Promise.all([outcomeOf(options.base, 'check', root), outcomeOf(options.build, 'check', root)]);
  return { before, after };
}

function requirePaths(paths: readonly string[]): void {
  const missing = paths.filter((one) => !existsSync(one));
  if (missing.length > 0) command.error(missing.map((one) => `${one} does not exist`).join('\n'));
}

requirePaths([options.list, ...[options.base, options.build].map((checkout) => path.resolve(checkout, 'dist/cli.js'))]);
const roots = listedFolders().map((folder) => path.resolve(command.args[0] ?? '', folder));
if (roots.length === 0) command.error(`no repository of ${options.list} was chosen`);
requirePaths(roots);

const pairs: Pair[] = [];
let hasChanged = false;
let slower = 0;
for (const root of roots) {
  const pair = await pairFor(root);
  pairs.push(pair);
  const slowdown = await slowdownOf(pair, () => timedAgain(root));
  if (slowdown !== undefined) slower += 1;
  const changes = changesOf(pair).concat(slowdown ?? []);
  hasChanged ||= changes.length > 0;
  if (changes.length > 0) console.log([path.basename(root), ...changes].join('\n  '));
}
console.log(totalsOf(pairs, slower).join('\n'));
process.exitCode = Number(hasChanged);
