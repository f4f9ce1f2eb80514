// `npm run lab -- timeouts [form…]`: applies the built CLI's advice to each form, and runs it beside the unchanged form.
import { availableParallelism } from 'node:os';
import { advise } from './advise.ts';
import type { Job } from './child.ts';
import type { Form, ServerName } from './form.ts';
import { commonForms, forms } from './forms/index.ts';
import { judge, UNANSWERED, type Side } from './judge.ts';
import { observe } from './observe.ts';
import { installPackages } from './packages.ts';
import { updateResults, type Result } from './results.ts';
import { startStore } from './stores.ts';

export interface Options {
  readonly common: boolean;
  readonly update: boolean;
  readonly rerun: boolean;
}

interface Entry {
  readonly name: string;
  readonly form: Form;
}

type Task = Entry & Job;

/** More failures than this are no accident of load, and each rerun takes a minute. */
const MOST_RERUNS = 8;
const FORMS_PER_PROCESS = 18;

export async function main(asked: readonly string[], { common, update, rerun }: Options): Promise<number> {
  const known = Object.entries(common ? commonForms : forms).map(([name, form]) => ({ name, form }));
  const isAsked = (name: string, word: string): boolean => name === word || name.startsWith(`${word}: `);
  const unknown = asked.filter((word) => !known.some(({ name }) => isAsked(name, word)));
  if (unknown.length > 0) {
    console.error(`no form ${unknown.join(', ')}. There are: ${[...new Set(known.map(({ name }) => name.split(': ')[0]))].join(', ')}`);
    return 2;
  }
  const chosen = known.filter(({ name }) => asked.length === 0 || asked.some((word) => isAsked(name, word)));
  await installPackages(chosen.flatMap(({ form }) => [...form.packages, ...(form.upgradesTo ?? [])]));

  const results: Record<string, Result> = {};
  const tasks = await prepare(chosen, results);
  await runTasks(tasks, results);
  const hasFailed = ({ name }: Entry): boolean => results[name]?.problems.length !== 0;
  const suspects = tasks.filter(hasFailed);
  for (const task of rerun && suspects.length <= MOST_RERUNS ? suspects : []) {
    console.log(`Running ${task.name} again, alone.`);
    await runTasks([task], results);
  }

  if (update) updateResults(Object.keys(forms), results);
  const failed = chosen.filter(hasFailed).map(({ name }) => name);
  console.log([`${chosen.length - failed.length} of ${chosen.length} forms passed.`, ...failed].join('\n  failed: '));
  return failed.length === 0 ? 0 : 1;
}

/** Starts the servers and asks the CLI. A form that gets no usable advice fails here. */
async function prepare(entries: readonly Entry[], results: Record<string, Result>): Promise<readonly Task[]> {
  const ports = new Map<ServerName, number | undefined>();
  for (const server of new Set(entries.map(({ form }) => form.server))) ports.set(server, await startStore(server));
  // The advice for a SQL client, or for one that must be upgraded, depends on what else its repository holds.
  const repositories = groupBy(entries, ({ name, form }) => (form.server === 'postgres' || form.upgradesTo !== undefined ? name : ''));
  const tasks: Task[] = [];
  await inLanes(repositories, async (group) => {
    const advices = await advise(group.map(({ form }) => form));
    for (const [index, { name, form }] of group.entries()) {
      const advice = advices[index] ?? 'no advice';
      if (typeof advice === 'string') results[name] = report(name, { problems: [advice], costs: [] });
      else tasks.push({ name, form, advice, storePort: ports.get(form.server) });
    }
  });
  return tasks;
}

async function runTasks(tasks: readonly Task[], results: Record<string, Result>): Promise<void> {
  const groups = groupBy(tasks, ({ form }) => JSON.stringify([form.packages, form.upgradesTo, form.collectsGarbage]), FORMS_PER_PROCESS);
  const runGroup = async (group: readonly Task[], onStarted: () => void): Promise<void> => {
    const all = await observe(group[0]?.form ?? { packages: [] }, group, onStarted);
    for (const [index, { name, form, advice }] of group.entries()) {
      const observed = typeof all === 'string' ? all : (all[index] ?? 'not observed');
      const result =
        typeof observed === 'string'
          ? { problems: [observed], costs: [] }
          : { ...judge(form, advice, observed), written: advice.written, ends: endsOf(observed.advised) };
      results[name] = report(`${name} [${advice.how}]`, result);
      if (result.problems.length > 0) console.log(`    advice: ${advice.text}`);
    }
  };
  const running: Promise<void>[] = [];
  await inLanes(groups, (group) => new Promise((started) => void running.push(runGroup(group, started))));
  await Promise.all(running);
}

function endsOf(side: Side): string {
  return UNANSWERED.flatMap((trial) => {
    const outcome = side[trial];
    return outcome === undefined ? [] : `${trial} ${outcome.end === 'hangs' ? 'pending' : `${outcome.took ?? 0} T`}`;
  }).join(', ');
}

function report(title: string, result: Result): Result {
  const { problems, costs, ends = '' } = result;
  console.log(
    [`${problems.length === 0 ? '✓' : '✗'} ${title} ${ends}`, ...problems, ...costs.map((cost) => `warned of: ${cost}`)].join('\n    '),
  );
  return result;
}

function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string, most = Infinity): Item[][] {
  const groups: Item[][] = [];
  for (const item of items) {
    const group = groups.find((others) => others.length < most && others.some((other) => keyOf(other) === keyOf(item)));
    if (group === undefined) groups.push([item]);
    else group.push(item);
  }
  return groups;
}

async function inLanes<Item>(items: readonly Item[], run: (item: Item) => Promise<void>): Promise<void> {
  const queue = items.values();
  await Promise.all(
    Array.from({ length: availableParallelism() }, async () => {
      for (const item of queue) await run(item);
    }),
  );
}
