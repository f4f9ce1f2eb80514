import type { Entry, ServiceOverride } from '../deployment.ts';
import type { Repository } from '../repository.ts';
import { projectLanguage, projectOf } from './packages.ts';
import type { Draft, Registry } from './registry.ts';

/** Corrects or adds the service that a setting describes. A setting that fits nothing becomes a blind spot. */
export function applyOverride(repository: Repository, registry: Registry, override: ServiceOverride): Draft | undefined {
  const { name, at } = override;
  const complain = (problem: string): void => {
    repository.report('unmatched', at, `The service ${name} in the settings ${problem}.`, ['services']);
  };
  const entries: Entry[] = [];
  for (const path of override.entries ?? []) {
    if (repository.host.isFile(path)) entries.push({ path, at });
    else complain(`has an entry that does not exist: ${path}`);
  }
  const named = registry.drafts.find((draft) => draft.name === name) ?? registry.drafts.find(({ aliases }) => aliases?.includes(name));
  const directory = override.directory ?? named?.directory ?? (entries[0] && (projectOf(repository, entries[0].path) ?? ''));
  if (directory === undefined || repository.host.directory(directory) === undefined) {
    complain(directory === undefined ? 'was not discovered and needs a directory' : 'has a directory that does not exist');
    return undefined;
  }
  const isRenamed = (draft: Draft): boolean =>
    draft.directory === directory &&
    !draft.evidence.some(({ kind }) => kind === 'settings') &&
    (entries.length === 0 ||
      draft.entries.every(({ path }) => override.entries?.includes(path)) ||
      (draft.functions.length === 0 && draft.entries[0]?.path === entries[0]?.path));
  const language = entries.length > 0 ? 'javascript' : (projectLanguage(repository, directory) ?? 'javascript');
  const fitting = registry.drafts.filter(isRenamed);
  const draft =
    named ??
    fitting.find(({ functions }) => functions.length > 0 && registry.splits) ??
    fitting[0] ??
    registry.create(name, { directory, language });
  if (entries.length > 0 || draft.directory !== directory) {
    draft.entries = entries;
    draft.untraced = undefined;
    draft.language = language;
  }
  draft.name = name;
  draft.directory = directory;
  draft.evidence.push({ kind: 'settings', at });
  return draft;
}

/** Only the settings at the root describe services. The same setting further down becomes a blind spot. */
export function reportNestedOverrides(repository: Repository): void {
  for (const path of repository.named(/^(?:fallacies\.config\.(?:jsonc?|ya?ml)|package\.json)$/)) {
    if (!path.includes('/')) continue;
    for (const [name, topic] of [
      ['services', 'services'],
      ['deployment', 'workloads'],
    ] as const) {
      const keys = path.endsWith('package.json') ? ['fallacies', name] : [name];
      const { items, entries } = repository.json(path).get(...keys);
      if (items.length + entries.length === 0) continue;
      const at = { path, line: repository.host.lineOf(path, keys) };
      repository.report('unsupported', at, `The ${name} setting is read only at the root of the repository.`, [topic]);
    }
  }
}
