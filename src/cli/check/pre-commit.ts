/** `pre-commit run --all-files` and `--from-ref` stage nothing, so a hook that judges the next commit would always pass. */
import { isSourcePath } from '../../discover/index.ts';
import { stagedPaths } from '../git/staged-paths.ts';
import type { Io } from '../io.ts';

/** The flags that say which change is judged. */
export interface ChangeFlags {
  readonly changed?: string | undefined;
  readonly newSince?: string | undefined;
  readonly staged?: boolean;
  readonly stagedOnly?: boolean;
}

interface Widened {
  readonly flags: ChangeFlags;
  readonly note: string;
}

/** The flags that replace a hook's own when pre-commit runs it outside a commit. Otherwise undefined. */
export function widenForPreCommit({ staged, stagedOnly, newSince, changed }: ChangeFlags, { cwd, env }: Io): Widened | undefined {
  const judgesNextCommit = staged === true && (stagedOnly === true || newSince === 'HEAD' || changed === 'HEAD');
  // Git gives the hooks of a commit its index.
  if (!judgesNextCommit || env.PRE_COMMIT !== '1' || env.GIT_INDEX_FILE !== undefined) return undefined;
  const from = env.PRE_COMMIT_FROM_REF;
  // pre-commit sets no variable for `--all-files`, but without it skips the hook unless a source file is staged.
  if (from === undefined && stagedPaths(cwd, env, { withDeleted: false })?.some(isSourcePath) !== false) return undefined;
  const replaced = (ref: string | undefined): string | undefined => (ref === 'HEAD' ? from : ref);
  return {
    flags: {
      staged: false,
      stagedOnly: false,
      newSince: replaced(newSince),
      changed: (newSince ?? changed) === undefined ? from : replaced(changed),
    },
    note:
      from === undefined
        ? 'pre-commit ran with no source file staged, so all files were judged; `fallacies baseline` accepts old findings'
        : `pre-commit ran on a range of commits, so the changes since ${from} were judged`,
  };
}
