import { statSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { contestants, GROUPS, type Group } from './contestants.ts';
import { race } from './race.ts';
import { reportRace } from './report-race.ts';
import { scratch } from './scratch.ts';

const USAGE = `npm run bench -- speed DIR    compares the speed of fallacies with that of parsing and of ESLint
  --runs N         rounds after the warm-up (default: 5)
  --only A,B       of ${GROUPS.join(', ')} (default: all)
  --edit FILE      also check, check FILE and both commit hooks, with a warm cache and a new edit of FILE in a copy of DIR; repeatable
  --base PATH      also the cold check of the built checkout in PATH
  --sonarjs PATH   also ESLint with the eslint-plugin-sonarjs that is installed in PATH
  --json           figures as JSON`;

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: '5' },
      only: { type: 'string', default: GROUPS.join(',') },
      edit: { type: 'string', multiple: true },
      base: { type: 'string' },
      sonarjs: { type: 'string' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  const [directory] = positionals;
  if (values.help || directory === undefined || positionals.length > 1) throw new Error(USAGE);
  if (!statSync(directory, { throwIfNoEntry: false })?.isDirectory()) throw new Error(`no directory: ${directory}`);
  const runs = Number(values.runs);
  if (!Number.isInteger(runs) || runs < 1) throw new Error('--runs is a whole number from 1');
  const folder = path.resolve(directory);
  const entrants = contestants(folder, readGroups(values.only), scratch, { edits: values.edit, base: values.base, sonarjs: values.sonarjs });
  const result = await race(folder, entrants, runs, scratch);
  console.log(values.json ? JSON.stringify(result, null, 1) : reportRace(result).join('\n'));
}

function readGroups(only: string): Group[] {
  return only.split(',').map((name) => {
    const group = GROUPS.find((known) => known === name);
    if (!group) throw new Error(`--only knows ${GROUPS.join(', ')}, not ${name}`);
    return group;
  });
}
