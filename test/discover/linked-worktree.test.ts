import { expect, it } from 'vitest';
import { fetching, git, write } from '../support/git-repository.ts';
import { reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { repository } from '../support/two-commits.ts';

it('follows the shared exclude file in a linked worktree, also with a warm cache', async () => {
  const [main, linked, cache] = [repository(), scratch(), scratch()];
  git(main, 'worktree', 'add', '--detach', linked);
  write(linked, 'mine.ts', fetching('mine'));
  expect(await reported(linked, '--cache-location', cache)).toContain('mine.ts:2');
  write(main, '.git/info/exclude', '/mine.ts\n/old.ts\n');
  expect(await reported(linked, '--cache-location', cache)).toEqual(['new.ts:2', 'old.ts:2']);
});
