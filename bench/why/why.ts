/** Shows which recognisers a rule asked about one line, and what they answered. */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import { Command } from 'commander';
import { load } from './hooks.mjs';
import { callsOf, rowsOf, screenOf } from './print.ts';
import { traceLine, type Line } from './trace.ts';

function readLine(root: string, place: string): Line {
  const [, file, number] = /^(.+):(\d+)$/.exec(place) ?? [];
  if (file === undefined) throw new Error(`expected FILE:LINE, but got ${place}`);
  const absolute = path.resolve(root, file);
  const lines = readFileSync(absolute, 'utf8')
    .replace(/^\uFEFF/, '')
    .split('\n');
  const text = lines[Number(number) - 1];
  if (text === undefined) throw new Error(`${place}: there is no such line`);
  const end = lines.slice(0, Number(number)).join('\n').length;
  return { path: path.relative(root, absolute).replaceAll(path.sep, '/'), start: end - text.length, end };
}

async function explain(directory: string, place: string, rule: string, options: { readonly in?: string }): Promise<void> {
  const root = path.resolve(directory);
  const line = readLine(root, place);
  const calls = traceLine(line);
  registerHooks({ load });
  const { analyse } = await import('../../src/engine/analyse.ts');
  const { files, judgements, warnings } = await analyse({ root, rules: [rule], contexts: ['server'] });
  for (const warning of warnings.filter((one) => one.path === line.path)) console.log(`Warning: ${warning.message}`);
  if (!files.some((file) => file.path === line.path)) console.log(`${line.path} is not judged. See: fallacies explain ${line.path}`);
  const verdicts = judgements
    .filter(({ location: at }) => at.path === line.path && at.start.offset >= line.start && at.start.offset < line.end)
    .map(({ verdict, message, reason }) => `${verdict}: ${message ?? reason ?? ''}`);
  console.log(`${verdicts.join('\n') || `${rule} has no site on this line.`}\n`);
  const rows = options.in === undefined ? screenOf(calls, rule) : rowsOf(callsOf(options.in, calls));
  console.log(rows.join('\n') || `No ${options.in === undefined ? 'recogniser' : `function ${options.in}`} was asked about this line.`);
}

const command = new Command('npm run why --')
  .argument('<root>', 'the repository')
  .argument('<file:line>', 'where the call, loop or comparison starts, relative to the root')
  .argument('<rule>')
  .option('--in <function>', 'show only the calls of this function, in more detail')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .action(explain);
await command.parseAsync().catch((error: unknown) => command.error(error instanceof Error ? error.message : String(error)));
