// `npm run lab -- leaders [server…]`: runs the leader trials with one safeguard at a time, to show what each is needed for.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { missing } from '../../daemons/start.ts';
import { readExample, type Variant } from '../../hazards/examples.ts';
import { INSTALLED, installExamples } from '../examples.ts';
import { runScenario } from '../run-scenario.ts';
import { leaderOn } from '../scenarios/leader.ts';
import { SERVERS, type ServerName } from '../servers.ts';

type Edit = readonly [RegExp, string];

interface Design {
  readonly from: Variant;
  readonly edits: readonly Edit[];
}

const NO_FENCE: Edit = [/ AND fence <= \$2/, ''];
const NO_TIMEOUTS: Edit = [/\b4000\b/g, '200_000'];

const DESIGNS: Readonly<Record<string, Design>> = {
  'loss-handler': { from: 'flagged', edits: [[/console\.error\([^)]*\)/g, '(isLeader = false)']] },
  'deadline-from-reply': { from: 'advised', edits: [NO_FENCE, NO_TIMEOUTS, [/= sentAt \+/, '= performance.now() +']] },
  'deadline-from-request': { from: 'advised', edits: [NO_FENCE, NO_TIMEOUTS] },
};

process.setMaxListeners(0);

export async function main(names: readonly string[]): Promise<number> {
  const servers = (Object.keys(SERVERS) as ServerName[]).filter((server) => names.length === 0 || names.includes(server));
  const problems = [
    ...names.filter((name) => !Object.hasOwn(SERVERS, name)).map((name) => `No such server: ${name}.`),
    ...[...servers, 'postgres' as const].map(missing).filter((reason) => reason !== undefined),
  ];
  if (problems.length > 0) {
    console.error(problems.join('\n'));
    return 2;
  }
  await installExamples();
  for (const server of servers) {
    for (const [name, design] of Object.entries(DESIGNS)) await measure(server, name, design);
  }
  return 0;
}

async function measure(server: ServerName, name: string, { from, edits }: Design): Promise<void> {
  const folder = `${server}-leader`;
  const file = `${name}.ts`;
  writeFileSync(path.join(INSTALLED, folder, file), edits.reduce(applyEdit, readExample(folder, from, 'coordination')));
  console.log(`\n${server}, ${name}`);
  const { timeline } = await runScenario(folder, leaderOn(server, file), from);
  for (const { event } of timeline) console.log(event);
}

function applyEdit(source: string, [pattern, replacement]: Edit): string {
  const edited = source.replace(pattern, replacement);
  if (edited === source) throw new Error(`the example does not contain ${pattern.source}`);
  return edited;
}
