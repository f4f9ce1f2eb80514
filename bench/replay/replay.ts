/** Replays real history through both gates of `check`, and lists the changes that go red. No code of the products is run. */
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { scratch } from '../speed/scratch.ts';
import { Clone } from './clone.ts';
import { failuresOf } from './gates.ts';
import { readHistory, readLabels, type Label, type Product } from './history.ts';
import { linesOf, totalsOf, type Replayed } from './print.ts';
import { screenOf, type OpenWorkspace } from './screen.ts';

const CHECKOUT = path.resolve(import.meta.dirname, '../..');

const command = new Command('replay')
  .argument('<directory>', 'holds a clone of each product, bare or not, as OWNER+NAME or OWNER+NAME/repo')
  .option('--build <checkout>', 'the built checkout to try', CHECKOUT)
  .option('--list <file>', 'the products and their changes', path.join(import.meta.dirname, 'history.json'))
  .option('--labels <file>', 'the labels of their findings', path.join(import.meta.dirname, 'labels.jsonl'))
  .option('--only <pattern>', 'only the changes whose OWNER/NAME@COMMIT matches this regular expression', '')
  .option('--reports <directory>', "keep the gates' JSON reports there")
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const options = command.opts<{ build: string; list: string; labels: string; only: string; reports?: string }>();
const built = (file: string): string => path.resolve(options.build, 'dist', file);
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error)).trim();

function readInput(): { readonly products: readonly Product[]; readonly labels: readonly Label[] } {
  try {
    const only = new RegExp(options.only);
    const products = readHistory(options.list)
      .map(({ repo, changes }) => ({ repo, changes: changes.filter(({ commit }) => only.test(`${repo}@${commit}`)) }))
      .filter(({ changes }) => changes.length > 0);
    return { products, labels: readLabels(options.labels).filter(({ kind }) => kind === 'blocking') };
  } catch (error) {
    return command.error(messageOf(error));
  }
}

function objectsOf({ repo }: Product): string {
  const folder = path.resolve(command.args[0] ?? '', repo.replace('/', '+'));
  const found = ['.git', 'repo/.git', 'repo', '.'].map((inner) => path.join(folder, inner, 'objects')).find((one) => existsSync(one));
  return found ?? command.error(`${folder} holds no git directory`);
}

/** A change that cannot be replayed is named, and does not cost the results of the others. */
function replay(product: Product, labels: readonly Label[], open: OpenWorkspace): readonly Replayed[] {
  const folder = mkdtempSync(path.join(scratch, 'replay-'));
  const [tree, reports] = [path.join(folder, 'tree'), path.resolve(options.reports ?? folder)];
  for (const one of [tree, reports]) mkdirSync(one, { recursive: true });
  const clone = new Clone(tree, objectsOf(product));
  const mayFail = screenOf(clone, open);
  const replayed = product.changes.flatMap((change) => {
    const name = `${product.repo}@${change.commit.slice(0, 10)}`;
    try {
      const tool = { cli: built('cli.js'), scratch: folder };
      const failures = mayFail(change) ? failuresOf(clone, change, tool, path.join(reports, name.replace('/', '+'))) : [];
      const one = { name, failures, labels: labels.filter(({ repo, commit }) => repo === product.repo && commit === change.commit) };
      for (const line of linesOf(one)) console.log(line);
      return one;
    } catch (error) {
      console.log(`! ${name} was not replayed: ${messageOf(error)}`);
      process.exitCode = 2;
      return [];
    }
  });
  rmSync(folder, { recursive: true });
  return replayed;
}

const { products, labels } = readInput();
if (products.length === 0) command.error(`no change of ${options.list} was chosen`);
if (!existsSync(built('cli.js'))) command.error(`${built('cli.js')} does not exist`);
// A missing clone ends the run before it has cost anything.
for (const product of products) objectsOf(product);
const { openWorkspace } = (await import(pathToFileURL(built('index.js')).href)) as { openWorkspace: OpenWorkspace };
console.log(totalsOf(products.flatMap((product) => replay(product, labels, openWorkspace))).join('\n'));
