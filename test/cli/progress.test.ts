import { describe, expect, it } from 'vitest';
import { progressTo } from '../../src/cli/progress.ts';
import { withoutProgress } from '../support/progress-lines.ts';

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

  it('is all that the test helpers remove from standard error', async () => {
    const error = 'fallacies: could not read a.ts\n';
    expect(withoutProgress(`${await watch(false, [10_000, 25_000])}${error}`)).toBe(error);
  });
});
