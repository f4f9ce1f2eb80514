import { rules } from '../../rules/registry.ts';
import type { Judgement } from '../../rules/shared/core/finding.ts';
import { judge, Workspace } from '../../src/engine/index.ts';

/** Every verdict over some files as an editor's host reaches it: each file by itself, others read when an answer needs them. */
export function judgeOpen(root: string, paths: readonly string[], ids: readonly string[]): readonly Judgement[] {
  const { local } = new Workspace({ root, contexts: ['server'] });
  const chosen = rules.filter(({ id }) => ids.includes(id)).map((rule) => ({ rule, options: {} }));
  return paths.flatMap((path) => {
    const { text } = local.repository.host.readSource(path);
    return text === undefined ? [] : judge(local.worldWith(path, { text }).sites(path), chosen);
  });
}
