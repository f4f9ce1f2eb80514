import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { withoutProgress } from '../../lab/systems/progress-lines.ts';
import { progressTo } from '../../src/cli/progress.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

function watch(isTerminal: boolean, times: readonly number[]): Promise<string> {
  let written = '';
  let time = 0;
  const write = (text: string): Promise<void> => {
    written += text;
    return Promise.resolve();
  };
  const { tell, clear } = progressTo({ isTerminal, write }, () => time);
  for (const [index, at] of times.entries()) {
    time = at;
    tell({ step: 'reading', done: index + 1, total: times.length });
  }
  return clear().then(() => written);
}

describe('progress', () => {
  it('appears on a terminal after one second, is throttled, and is erased at the end', async () => {
    expect(await watch(true, [10, 999, 1000, 1050, 1100])).toBe('\r\u001b[Kreading 3/5\r\u001b[Kreading 5/5\r\u001b[K');
  });

  it('is not printed for a short run', async () => {
    expect(await watch(true, [10, 900])).toBe('');
    expect(await watch(false, [10, 5000])).toBe('');
  });

  it('is printed as occasional plain lines without a terminal', async () => {
    expect(await watch(false, [9999, 10_000, 24_000, 25_400])).toBe('fallacies: reading 2/4 (10 s)\nfallacies: reading 4/4 (25 s)\n');
  });

  it('repeats a step that has no count while it runs, and not after its end', async () => {
    let [written, time] = ['', 0];
    const write = (text: string): Promise<void> => Promise.resolve(void (written += text));
    const { start, tell, clear } = progressTo({ isTerminal: false, write }, () => time);
    start('writing the report');
    for (time of [10_000, 11_000, 25_000]) tell();
    await clear();
    time = 60_000;
    tell();
    expect(written).toBe('fallacies: writing the report... (10 s)\nfallacies: writing the report... (25 s)\n');
    expect(withoutProgress(written)).toBe('');
  });

  it('names the phases of a slow check that have no count of their own', async () => {
    let time = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (time += 15_000));
    onTestFinished(() => {
      clock.mockRestore();
    });
    const cwd = scratch({ '.git/': '', 'package.json': '{}', 'load.js': "await fetch('https://billing.acme.dev/due');\n" });
    const { stderr } = await runCli(['check', '--no-cache'], { cwd, analyse, terminal: true });
    expect(stderr).toMatch(/classifying files[^]+judging\.{3}[^]+judging\.{3}[^]+ranking findings/);
  });

  it.each([
    ['html', ['preparing code excerpts']],
    ['json', []],
  ])('names each phase of a slow %s review, and erases the last', async (format, ownPhases) => {
    let time = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (time += 1000));
    onTestFinished(() => {
      clock.mockRestore();
    });
    const cwd = scratch({
      '.git/': '',
      'package.json': '{}',
      'src/load.js': "export const load = () => fetch('https://billing.acme.dev/due');\n",
      'client/page.jsx': "'use client';\nexport const Page = () => <p>{window.name}</p>;\n",
    });
    const { stderr } = await runCli(['review', '--format', format, '--no-cache'], { cwd, analyse, terminal: true });
    const lines = stderr.split('\r\u001b[K');
    const phases = [
      'classifying files',
      'reading',
      'judging',
      'looking for unused code',
      'ranking findings',
      'building the system model',
      'looking for hotspots',
      'answering the checklist',
      'listing hotspots for the review',
      ...ownPhases,
      'writing the report',
    ];
    expect([...new Set(lines.flatMap((line) => phases.filter((phase) => line.startsWith(phase))))]).toEqual(phases);
    expect(lines.at(-1)).not.toContain('writing the report');
  });

  it('is all that the test helpers remove from standard error', async () => {
    const error = 'fallacies: could not read a.ts\n';
    expect(withoutProgress(`${await watch(false, [10_000, 25_000])}${error}`)).toBe(error);
  });
});
