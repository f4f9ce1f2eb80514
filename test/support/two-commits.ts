import { commitAll, fetching, write } from './git-repository.ts';
import { scratch } from './scratch.ts';

/** Two commits, each of which adds a finding. */
export function repository(): string {
  const root = commitAll(scratch({ 'package.json': '{}', 'old.ts': fetching('old') }));
  write(root, 'new.ts', fetching('new'));
  return commitAll(root);
}
