// Matches a process of a Procfile or a Fly.io app to a service.
import type { Workload } from '../deployment.ts';
import type { Repository } from '../repository.ts';
import { nameOf } from '../services/packages.ts';
import { addEvidence, type Code, type Registry } from '../services/registry.ts';
import { startOf } from '../services/starts.ts';
import { routesByFile } from './hosted-code.ts';

/** Whether a process group is the application itself, as opposed to a worker beside it. */
export function isMainProcess(name: string): boolean {
  return name === 'web' || name === 'app';
}

/** Processes that run the same file are one service. */
export function addProcess(repository: Repository, registry: Registry, code: Code, workload: Workload, process: string): void {
  const { directory, language, entry, image } = code;
  const here = registry.drafts.filter((draft) => draft.directory === directory && draft.language === language && !draft.hosting);
  const isSeparate = entry !== undefined && !isMainProcess(process) && routesByFile(repository, directory);
  const isUntraced = (draft: (typeof here)[number]): boolean =>
    draft.entries.length === 0 && (entry === undefined || !draft.workloads.some(({ format }) => format === workload.format));
  const untraced = isSeparate ? [] : here.filter(isUntraced);
  const name = isMainProcess(process) ? nameOf(repository, directory) : process;
  const start = { ...startOf(workload, [workload.at.path, process]), name: process };
  const draft =
    here.find(({ entries }) => entries.some(({ path }) => path === entry?.path)) ??
    registry.oneOf(entry === undefined ? [...untraced, ...here] : untraced, code, name, start);
  draft.starts.push(start);
  if (entry && draft.entries.length === 0) draft.entries.push(entry);
  draft.image ??= image;
  draft.workloads.push(workload);
  addEvidence(draft, { kind: workload.format, at: workload.at });
}
