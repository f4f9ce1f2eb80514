import { execSync, spawnSync } from 'node:child_process';
import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { withoutProgress } from '../../lab/systems/progress-lines.ts';
import { codeBlocks } from '../support/code-blocks.ts';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { installCli, installedModules, runInstalled } from '../support/installed-cli.ts';
import { tokensOf } from '../support/markdown.ts';
import { scratch } from '../support/scratch.ts';

beforeAll(installCli);

const blockWith = (language: string, text: string) => codeBlocks('hooks.md', language).find((block) => block.includes(text)) ?? '';
const SCRIPT = blockWith('sh', 'stop_hook_active');

function project(installedIn = '.') {
  const root = path.join(scratch(), 'my service');
  write(root, '.gitignore', 'node_modules\n');
  write(root, `${installedIn}/package.json`, '{ "private": true }');
  write(root, 'src/old.js', fetching('old'));
  write(root, '.claude/hooks/fallacies.sh', SCRIPT);
  symlinkSync(installedModules, path.join(root, installedIn, 'node_modules'));
  return commitAll(root);
}

// A hook gets JSON on standard input; exit code 2 gives standard error to the agent, and others do not block.
function stop(root: string | undefined, input: object = { stop_hook_active: false }, cwd = path.join(root ?? '', 'src')) {
  const settings = JSON.parse(blockWith('json', 'Stop')) as { hooks: { Stop: [{ hooks: [{ command: string }] }] } };
  const { command } = settings.hooks.Stop[0].hooks[0];
  const event = { session_id: 'abc123', transcript_path: 'transcript.jsonl', cwd, hook_event_name: 'Stop' };
  const env = { ...process.env, CLAUDE_PROJECT_DIR: root };
  return spawnSync('sh', ['-c', command], { cwd, env, input: JSON.stringify({ ...event, ...input }), encoding: 'utf8' });
}

const blocked = { status: 2, stderr: expect.stringContaining('new.js:2:') as string };

describe('the documented hook', () => {
  it('shows the agent only the findings that its change added, once', () => {
    const root = project();
    expect(stop(root)).toMatchObject({ status: 0, stdout: '' });
    write(root, 'lib/new.js', fetching('new'));
    const { status, stdout, stderr } = stop(root, {
      stop_hook_active: false,
      last_assistant_message: 'I set "stop_hook_active": true and "loop_count": 1.',
    });
    expect([status, stdout]).toEqual([2, '']);
    expect(withoutProgress(stderr)).toMatch(/^lib\/new\.js:2:\d+: error: `fetch` has no timeout.*\n$/);
    expect(stop(root, { stop_hook_active: true })).toMatchObject({ status: 0, stderr: '' });
  });

  it('shows the agent a file that it broke, beside its findings', () => {
    const root = project();
    write(root, 'lib/new.js', fetching('new'));
    write(root, 'lib/broken.js', 'export const = ;');
    expect(stop(root)).toMatchObject({ status: 2, stderr: expect.stringMatching(/new\.js:2:.*broken\.js:1:\d+: syntax error/s) as string });
  });

  it('blocks only the first stop of Cursor', () => {
    const root = project();
    write(root, 'lib/new.js', fetching('new'));
    expect(stop(root, { loop_count: 0 })).toMatchObject(blocked);
    for (const count of [1, 10]) expect(stop(root, { loop_count: count })).toMatchObject({ status: 0, stderr: '' });
  });

  it('finds a change in one service after the agent has moved into another', () => {
    const root = project();
    for (const service of ['orders', 'billing']) {
      write(root, `${service}/fallacies.config.json`, '{ "root": true }');
      write(root, `${service}/old.js`, fetching('old'));
    }
    commitAll(root);
    write(root, 'orders/new.js', fetching('new'));
    expect(stop(root, undefined, path.join(root, 'billing'))).toMatchObject(blocked);
  });

  it('checks a worktree without node_modules that the session started in', () => {
    const root = project();
    const worktree = path.join(root, '.claude/worktrees/task');
    git(root, 'worktree', 'add', worktree);
    write(worktree, 'lib/new.js', fetching('new'));
    expect(stop(worktree)).toMatchObject(blocked);
  });

  it('checks a worktree without node_modules that lies outside the project', () => {
    const root = project();
    const worktree = path.join(root, '../task');
    git(root, 'worktree', 'add', worktree);
    write(worktree, 'lib/new.js', fetching('new'));
    expect(stop(root, undefined, worktree)).toMatchObject(blocked);
  });

  it('finds a package that is installed only in a subdirectory, also from a worktree', () => {
    const root = project('apps/back end');
    const worktree = path.join(root, '../task');
    git(root, 'worktree', 'add', worktree);
    for (const checkout of [root, worktree]) {
      write(checkout, 'lib/new.js', fetching('new'));
      expect(stop(checkout)).toMatchObject(blocked);
    }
  });

  it('passes once the baseline of a service with root: true accepts the finding', () => {
    const root = project('backend');
    write(root, 'backend/fallacies.config.json', '{ "root": true }');
    write(root, 'backend/new.js', fetching('new'));
    expect(stop(root)).toMatchObject({ status: 2, stderr: expect.stringMatching(/^backend\/new\.js:2:/m) as string });
    expect(runInstalled(path.join(root, 'backend'), ['baseline']).code).toBe(0);
    expect(stop(root).status).toBe(0);
  });

  it('gives the same results when the script is saved with CRLF', () => {
    const root = project();
    write(root, '.claude/hooks/fallacies.sh', SCRIPT.replaceAll('\n', '\r\n'));
    expect(stop(root).status).toBe(0);
    write(root, 'lib/new.js', fetching('new'));
    expect(stop(root)).toMatchObject(blocked);
  });

  it('does not block the agent if the script or CLAUDE_PROJECT_DIR is missing', () => {
    const root = project();
    const failed = { status: 1, stderr: expect.stringMatching(/^Cannot read .*fallacies\.sh\n$/) as string };
    expect(stop(undefined, undefined, root)).toMatchObject(failed);
    rmSync(path.join(root, '.claude/hooks/fallacies.sh'));
    expect(stop(root)).toMatchObject(failed);
  });

  it('does not block the agent if the package is not installed', () => {
    const root = project();
    rmSync(path.join(root, 'node_modules'));
    write(root, 'lib/new.js', fetching('new'));
    const { status, stderr } = stop(root);
    expect([status, stderr]).toEqual([1, expect.stringMatching(/fallacies: .*not found/)]);
  });

  it('does not block the agent if the check cannot run', () => {
    const root = project();
    write(root, 'fallacies.config.json', '{ "rules": ');
    const { status, stderr } = stop(root);
    expect([status, stderr]).toEqual([1, expect.stringContaining('fallacies.config.json')]);
  });
});

it.each(['.', "team's back end"])(
  'runs the commands of the skill and its guide at the root, with the package installed in %s',
  (installedIn) => {
    const cwd = project(installedIn);
    expect(runInstalled(path.join(cwd, installedIn), ['skill']).code).toBe(0);
    const skill = tokensOf(path.join(cwd, '.agents/skills/distributed-systems-review/SKILL.md'));
    const [print = ''] = skill.flatMap((token) => (token.type === 'code' ? token.text : []));
    const guide = execSync(print, { cwd, encoding: 'utf8' });
    expect(guide).toContain('## 1. Search for locks, clocks and repeats');
    execSync(/^npx .* --output review\.md$/m.exec(guide)?.[0] ?? 'false', { cwd, stdio: 'pipe' });
    expect(readFileSync(path.join(cwd, 'review.md'), 'utf8')).toContain('src/old.js');
  },
);
