import { expect, it, onTestFinished, vi } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { runCli } from '../support/run-cli.ts';
import { repository } from '../support/two-commits.ts';

it.each([
  ['github', {}, false],
  ['compact', { CI: 'true' }, false],
  ['compact', {}, true],
])('progress for %s with %j leaves a line open: %s', async (format, env, isOpen) => {
  let time = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (time += 20_000));
  onTestFinished(() => {
    clock.mockRestore();
  });
  const { code, stderr } = await runCli(['check', '--format', format], { cwd: repository(), analyse, env, terminal: true });
  expect([code, stderr.split('\n').at(-1) !== '']).toEqual([1, isOpen]);
});
