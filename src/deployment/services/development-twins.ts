/** A development Compose file often starts a service under another name or through another entry file. */
import type { ServiceOverride } from '../deployment.ts';
import type { Projects } from './projects.ts';
import { addEvidence, type Draft, type Registry } from './registry.ts';

/** Makes each such copy a part of the service whose code it runs. Its name is no alias: an answer about it says nothing of production. */
export function mergeDevelopmentTwins(projects: Projects, registry: Registry, overrides: readonly ServiceOverride[]): void {
  const unnamed = registry.drafts.filter((draft) => !overrides.some(({ name }) => name === draft.name));
  const copies = unnamed.filter(isOnlyForDevelopment);
  for (const copy of unnamed) {
    const isTwin = (other: Draft): boolean =>
      runsFunctionsLocally(projects, registry, copy, other) ||
      (copies.includes(copy) && !copies.includes(other) && runsSameCode(projects, copy, other));
    const service = registry.drafts.find(isTwin);
    if (service === undefined) continue;
    service.workloads.push(...copy.workloads.map((workload) => ({ ...workload, development: true })));
    service.copies = [...(service.copies ?? []), copy.name, ...(copy.aliases ?? [])];
    for (const evidence of copy.evidence.filter(({ kind }) => kind === 'compose')) addEvidence(service, evidence);
    registry.remove([copy]);
  }
}

/** A Compose service such as `serverless offline`, which has no other code to start than the functions of its folder. */
function runsFunctionsLocally(projects: Projects, registry: Registry, copy: Draft, service: Draft): boolean {
  const { directory, language, entries, functions, workloads } = copy;
  const isBeside = service.functions.length > 0 && service.directory === directory && service.language === language;
  const isOnlyComposed = workloads.length > 0 && workloads.every(({ format }) => format === 'compose');
  const startsNothing = entries.length + functions.length === 0 && projects.frameworkOf(directory) === undefined;
  if (!registry.splits || !isBeside || !isOnlyComposed || !startsNothing) return false;
  const reached = new Set(projects.awaitedBy(registry.drafts.flatMap((draft) => draft.entries)));
  return projects
    .filesOf(directory)
    .every((path) => reached.has(path) || (projects.code.activityIn(path)?.kind ?? 'handler') === 'handler');
}

function isOnlyForDevelopment({ workloads, functions }: Draft): boolean {
  return (
    functions.length === 0 && workloads.length > 0 && workloads.every(({ format, development }) => format === 'compose' && development)
  );
}

/** The copy listens if the service does, and the copy's own files at most open the port. */
function runsSameCode(projects: Projects, copy: Draft, service: Draft): boolean {
  const { code } = projects;
  const served = new Set(projects.awaitedBy(service.entries));
  const loaded = projects.awaitedBy(copy.entries);
  const listens = (path: string): boolean => code.activityIn(path)?.kind === 'listens';
  const onlyStarts = (path: string): boolean =>
    copy.entries.some((entry) => entry.path === path) && listens(path) && !code.hasEntries(path);
  const addsNothing = (path: string): boolean =>
    served.has(path) || (!code.callsPeer(path) && (!projects.serves([path]) || onlyStarts(path)));
  const isSameKind = loaded.some(listens) || ![...served].some(listens);
  return isSameKind && projects.serves(loaded.filter((path) => served.has(path))) && loaded.every(addsNothing);
}
