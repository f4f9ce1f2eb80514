/** Checks that the records, saved answers and service names of an earlier release work in this build, on real products. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { scratch } from '../speed/scratch.ts';
import { buildAt } from './build.ts';
import { upgrade, type Upgrade } from './upgrade.ts';

const NOT_COPIED: ReadonlySet<string> = new Set(['.git', 'node_modules', 'design-review.yml']);

const command = new Command('records')
  .argument('<directory>', 'holds each product in a folder of its own')
  .requiredOption('--base <checkout>', 'a built checkout of the earlier release')
  .option('--build <checkout>', 'the built checkout to try', path.resolve(import.meta.dirname, '../..'))
  .option('--only <pattern>', 'only the folders whose name matches this regular expression', '')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const { base, build, only } = command.opts<{ base: string; build: string; only: string }>();
const [directory = ''] = command.args;

/** The builds work on a copy, so the product's folder is only read. */
async function upgradeCopy(name: string): Promise<Upgrade | undefined> {
  const folder = mkdtempSync(path.join(scratch, 'records-'));
  const root = path.join(folder, 'product', name);
  try {
    const filter = (file: string): boolean => !NOT_COPIED.has(path.basename(file));
    cpSync(realpathSync(path.join(directory, name)), root, { recursive: true, verbatimSymlinks: true, preserveTimestamps: true, filter });
    mkdirSync(path.join(root, '.git'));
    return await upgrade({
      earlier: buildAt(base, root, path.join(folder, 'earlier')),
      current: buildAt(build, root, path.join(folder, 'current')),
      savedFile: path.join(folder, 'answers.json'),
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const missing = [directory, ...[base, build].map((checkout) => path.resolve(checkout, 'dist/cli.js'))].filter((one) => !existsSync(one));
if (missing.length > 0) command.error(missing.map((one) => `${one} does not exist`).join('\n'));
const products = readdirSync(directory, { withFileTypes: true })
  .filter((entry) => !entry.isFile() && new RegExp(only).test(entry.name))
  .map(({ name }) => name)
  .sort();

const totals = { checked: 0, withLosses: 0, withOneService: 0, failed: 0 };
for (const name of products) {
  try {
    const result = await upgradeCopy(name);
    totals[result === undefined ? 'withOneService' : 'checked'] += 1;
    if (result === undefined) continue;
    const { names, entries, losses, kept } = result;
    totals.withLosses += Number(losses.length > 0);
    const lines = [...losses.map((loss) => `- ${loss}`), ...kept.map((entry) => `~ ${entry} is kept, but no longer needed`)];
    console.log([`${name}: ${names.length} names, ${entries} entries`, ...lines].join('\n  '));
  } catch (error) {
    totals.failed += 1;
    console.log(`${name}\n  ! ${error instanceof Error ? error.message : String(error)}`);
  }
}
const { checked, withLosses, withOneService, failed } = totals;
console.log(
  `Checked: ${checked}. With losses: ${withLosses}. Without several services: ${withOneService}. Could not be checked: ${failed}.`,
);
process.exitCode = failed > 0 || checked === 0 ? 2 : Number(withLosses > 0);
