/** Spares most changes the gates. One workspace follows a product through its history, and parses only the files that change. */
import type { Finding } from '../../rules/shared/core/finding.ts';
import type { openWorkspace } from '../../src/index.ts';
import type { Clone } from './clone.ts';
import { isBlocking } from './gates.ts';
import type { Change } from './history.ts';

export type OpenWorkspace = typeof openWorkspace;

/** Gives a test of whether a change could fail a gate. It cannot if the parent has each of its blocking findings, unaltered. */
export function screenOf(clone: Clone, open: OpenWorkspace): (change: Change) => boolean {
  let workspace: ReturnType<OpenWorkspace> | undefined;
  let latest: { readonly commit: string; readonly marks: readonly string[] } | undefined;
  const marksAt = (commit: string): readonly string[] => {
    if (latest?.commit === commit) return latest.marks;
    clone.checkOut(commit);
    workspace ??= open({ root: clone.root });
    latest = { commit, marks: workspace.judge().findings.filter(isBlocking).map(markOf) };
    return latest.marks;
  };
  return ({ commit, parent }) => {
    const before = new Set(marksAt(parent));
    return marksAt(commit).some((mark) => !before.has(mark));
  };
}

function markOf({ fingerprint, traits }: Finding): string {
  return JSON.stringify([fingerprint, traits?.scope, traits?.route, traits?.target, traits?.writes, traits?.money, traits?.severity]);
}
