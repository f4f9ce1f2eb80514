import { beforeAll, expect, it } from 'vitest';
import { demo } from '../support/dist-cli.ts';
import { installCli, runInstalled } from '../support/installed-cli.ts';

beforeAll(installCli);

it('repeats no entries as findings to fix first, from the cache too', () => {
  const fresh = runInstalled(demo, ['check']);
  expect(fresh.stdout).toContain('\nFailed: ');
  expect(fresh.stdout).not.toContain('Fix first');
  expect(runInstalled(demo, ['check'])).toEqual(fresh);
});
