/** Processes of one folder are kept apart at first. One whose command was not traced stays only if there is code left for it to run. */
import { groupBy } from '../../base/group-by.ts';
import { isBackground, labelOf, mainFiles } from './main-files.ts';
import type { Projects } from './projects.ts';
import type { Draft, Registry } from './registry.ts';
import { saysBackground } from './starts.ts';

type Family = readonly [Draft, ...Draft[]];

function familiesIn({ drafts }: Registry): readonly Family[] {
  const processes = drafts.filter(({ language, functions }) => language === 'javascript' && functions.length === 0);
  return [...groupBy(processes, (draft) => (draft.splitFrom ?? draft).name).values()].filter(({ length }) => length > 1);
}

const isStarted = ({ entries }: Draft): boolean => entries.length > 0;

/** Gives each main file that no process runs to the one process that it can belong to. */
export function shareMainFiles(projects: Projects, registry: Registry): void {
  for (const family of familiesIn(registry)) {
    const [{ directory }] = family;
    const hasFramework = projects.frameworkOf(directory) !== undefined;
    for (const { path, at, scripted } of mainFiles(projects, directory)) {
      const reached = new Set(projects.awaitedBy(registry.drafts.flatMap(({ entries }) => entries)));
      const isWorker = isBackground(path, directory);
      const addsProcess = projects.awaitedBy([{ path }]).some((file) => !reached.has(file) && startsProcess(projects, file));
      if (reached.has(path) || (hasFramework && !isWorker) || !(addsProcess || (isWorker && scripted))) continue;
      const label = labelOf(path, directory);
      const fitting = family.filter((draft) => !isStarted(draft) && saysBackground(draft.name) === isWorker);
      const owner = fitting.length === 1 ? fitting[0] : fitting.find((draft) => draft.name === label);
      owner?.entries.push({ path, at });
    }
  }
}

function startsProcess({ code }: Projects, path: string): boolean {
  return ['listens', 'background'].includes(code.activityIn(path)?.kind ?? '');
}

/** Makes each process without code a part of a neighbour. */
export function joinIdleProcesses(projects: Projects, registry: Registry): void {
  for (const family of familiesIn(registry)) {
    const runner = runnerOfRest(projects, registry, family);
    const kept = family.filter((draft) => isStarted(draft) || draft === runner);
    const heir = kept.find(({ name }) => !saysBackground(name)) ?? kept[0] ?? family[0];
    for (const idle of family.filter((draft) => draft !== heir && !kept.includes(draft))) registry.absorb(heir, idle);
  }
}

/** The process that may run what no traced start does: the routes of a framework, or a script. */
function runnerOfRest(projects: Projects, registry: Registry, family: Family): Draft | undefined {
  const [{ directory }] = family;
  const idle = family.filter((draft) => !isStarted(draft));
  const isServer = ({ name, entries }: Draft): boolean =>
    !saysBackground(name) && projects.awaitedBy(entries).some((path) => projects.code.activityIn(path)?.kind === 'listens');
  if (projects.frameworkOf(directory) !== undefined && !family.some(isServer)) return idle.find(({ name }) => !saysBackground(name));
  return hasUnstartedScript(projects, registry, directory) ? (idle.find(({ name }) => saysBackground(name)) ?? idle[0]) : undefined;
}

/** Whether a file that runs when it is loaded starts a process, and no service loads it. */
function hasUnstartedScript(projects: Projects, { drafts }: Registry, directory: string): boolean {
  const reached = new Set(projects.awaitedBy(drafts.flatMap(({ entries }) => entries)));
  return projects
    .filesOf(directory)
    .filter((path) => !reached.has(path) && !projects.isImported(path) && !projects.code.hasExports(path))
    .some((path) => projects.awaitedBy([{ path }]).some((file) => !reached.has(file) && startsProcess(projects, file)));
}
