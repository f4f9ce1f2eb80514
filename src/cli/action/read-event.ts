/** Reads the event of a GitHub workflow. It is untrusted: only commit ids and valid branch names get out, and no error quotes it. */
import { readFileSync } from 'node:fs';
import { InputError } from '../../base/input-error.ts';
import type { Io } from '../io.ts';

export interface Push {
  readonly kind: 'push';
  /** Undefined if the push created the branch or tag. */
  readonly before: string | undefined;
  readonly isForced: boolean;
  /** Undefined for a push to that branch itself. */
  readonly defaultBranch: string | undefined;
}

/** Branches are given as remote-tracking refs in full, so that no tag can stand in for one. */
export type WorkflowEvent =
  | Push
  | { readonly kind: 'merge'; readonly target: string }
  | { readonly kind: 'other'; readonly defaultBranch: string | undefined };

const COMMIT = /^[0-9a-f]{40}(?:[0-9a-f]{24})?$/;
/** Git allows none of these in a name, and would read most as an operator. */
const NOT_IN_BRANCH = /[\p{Cc} ~^:?*[\\]|\.\.|@\{/u;

export function readEvent({ GITHUB_EVENT_NAME: name, GITHUB_EVENT_PATH: file }: Io['env']): WorkflowEvent {
  const payload = readPayload(file);
  if (name?.startsWith('pull_request')) return { kind: 'merge', target: branchAt(payload, 'pull_request.base.ref') };
  if (name === 'merge_group') return { kind: 'merge', target: commitAt(payload, 'merge_group.base_sha') };
  const defaultName = valueAt(payload, 'repository.default_branch');
  const isElsewhere = typeof defaultName === 'string' && valueAt(payload, 'ref') !== `refs/heads/${defaultName}`;
  const defaultBranch = isElsewhere ? branchAt(payload, 'repository.default_branch') : undefined;
  if (name !== 'push') return { kind: 'other', defaultBranch };
  const before = commitAt(payload, 'before');
  return { kind: 'push', before: /^0+$/.test(before) ? undefined : before, isForced: valueAt(payload, 'forced') === true, defaultBranch };
}

function readPayload(file: string | undefined): unknown {
  try {
    return JSON.parse(readFileSync(file ?? '', 'utf8'));
  } catch {
    throw new InputError('GITHUB_EVENT_PATH names no readable JSON file');
  }
}

function valueAt(payload: unknown, field: string): unknown {
  let value = payload;
  for (const key of field.split('.')) value = typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
  return value;
}

function commitAt(payload: unknown, field: string): string {
  const id = valueAt(payload, field);
  if (typeof id !== 'string' || !COMMIT.test(id)) throw new InputError(`the event's ${field} is not a commit id`);
  return id;
}

function branchAt(payload: unknown, field: string): string {
  const name = valueAt(payload, field);
  if (typeof name !== 'string' || name === '' || NOT_IN_BRANCH.test(name))
    throw new InputError(`the event's ${field} is not a branch name`);
  return `refs/remotes/origin/${name}`;
}
