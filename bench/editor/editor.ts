import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { scratch } from '../speed/scratch.ts';
import { check } from '../speed/contestants.ts';
import { measure } from '../speed/measure.ts';
import { spread } from '../speed/spread.ts';
import { compareTyping } from './compare-typing.ts';
import { editFiles, type EditCosts, type EditPlan } from './edit-files.ts';
import { chooseFiles, LIBRARY, startWithPlugin } from './setup.ts';

const USAGE = `npm run bench -- editor DIR…    compares keystrokes and saves with the parser and typed typescript-eslint
  --base CHECKOUT   also measure configs.editor of another built checkout
  --edits N         read the heap over N more saves (default: 300)
  --rounds N        instead, save 20 files N times in the ESLint language server, and compare with a cold check`;
const CLI = path.resolve(import.meta.dirname, '../../dist/cli.js');
const NOT_COPIED = new Set(['node_modules', '.git', 'fallacies-baseline.json']);

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { base: { type: 'string' }, edits: { type: 'string', default: '300' }, rounds: { type: 'string' } },
  });
  if (positionals.length === 0 || !/^[1-9]\d*$/.test(values.rounds ?? '1') || !/^\d+$/.test(values.edits)) throw new Error(USAGE);
  for (const [index, directory] of positionals.entries()) {
    const root = path.join(scratch, `copy-${index}`);
    copy(directory, root);
    console.log(`\n${directory}`);
    if (values.rounds === undefined) await compareTyping(root, values.base, Number(values.edits));
    else await compareWithCheck(root, Number(values.rounds));
  }
}

function copy(directory: string, root: string): void {
  cpSync(realpathSync(directory), root, { recursive: true, verbatimSymlinks: true, filter: (one) => !NOT_COPIED.has(path.basename(one)) });
  mkdirSync(path.join(root, '.git'));
}

async function compareWithCheck(root: string, rounds: number): Promise<void> {
  const plan = await chooseFiles(root);
  const { cpuSeconds: cold } = await measure(check('check', 'fallacies check', root, scratch), root, scratch);
  console.log(`CPU seconds; a cold check takes ${cold.toFixed(2)}`);
  print('configs.recommended', await edit({ ...plan, rounds }), cold);
  execFileSync(process.execPath, [CLI, 'baseline'], { cwd: root, stdio: 'pipe' });
  print('configs.recommended with a baseline', await edit(plan), cold);
}

async function edit(plan: EditPlan): Promise<EditCosts> {
  const server = await startWithPlugin(plan.root, LIBRARY, 'recommended', scratch);
  try {
    return await editFiles(server, plan);
  } finally {
    server.stop();
  }
}

function print(title: string, { browser, saves, heaps }: EditCosts, cold: number): void {
  const reported = saves.filter((save) => save.reported).length;
  if (reported === 0) throw new Error(`${title}: no added call was reported, so the times mean nothing`);
  console.log(`\n${title}: ${reported} of ${saves.length} added calls reported`);
  if (browser !== undefined) console.log(`  start with a browser file: ${browser.toFixed(2)}`);
  for (const step of ['open', 'keystroke', 'save'] as const) {
    const { median, max } = spread(saves.map((one) => one[step]));
    console.log(`  ${step}: median ${median.toFixed(2)} (${(median / cold).toFixed(3)} of a cold check), slowest ${max.toFixed(2)}`);
  }
  console.log(`  heap after each ${saves.length} saves: ${heaps.map(Math.round).join(', ')} MB`);
}
