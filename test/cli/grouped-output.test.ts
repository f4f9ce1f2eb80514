import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { runCli, type CliWorld } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

async function output(argv: readonly string[], files: Files, world: CliWorld = {}): Promise<string> {
  const cwd = scratch({ 'package.json': '{}', ...files });
  return (await runCli(argv, { cwd, analyse, ...world })).stdout;
}

async function groups(files: Files): Promise<readonly (readonly number[])[]> {
  const { causes } = JSON.parse(await output(['check', '--format', 'json'], files)) as CheckReport;
  return causes.map(({ findings }) => findings);
}

const retry = (name: string): string => `export async function ${name}() {
  for (let attempt = 0; attempt < 5; attempt++) {
    try { return await fetch('https://prices.acme.dev/v1/prices', { signal: AbortSignal.timeout(1000) }); }
    catch { await new Promise((resolve) => setTimeout(resolve, 2000)); }
  }
}
`;

const calls = `import axios from 'axios';
export const read = () => axios.get('https://orders.acme.dev');
export const other = () => fetch('https://orders.acme.dev');
export const remove = () => axios.delete('https://orders.acme.dev');
`;

describe('grouping by fix', () => {
  it('joins backoff and jitter of one loop, but not of two', async () => {
    expect(await groups({ 'src/a.ts': retry('prices') + retry('rates') })).toEqual([
      [0, 1],
      [2, 3],
    ]);
  });

  it('joins calls with the same advice in one file', async () => {
    expect(await groups({ 'src/a.ts': calls, 'src/b.ts': calls })).toEqual([[0, 2], [1], [3, 5], [4]]);
  });

  it('joins the calls in a package that one set-once option fixes', async () => {
    const mail = "import sgMail from '@sendgrid/mail'; export const send = (to) => sgMail.send({ to });";
    const files = { 'src/a.ts': mail, 'src/b.ts': mail, 'worker/package.json': '{ "name": "worker" }', 'worker/src/c.ts': mail };
    expect(await groups(files)).toEqual([[0, 1], [2]]);
  });

  it('prints one frame, and still names every rule and call', async () => {
    const text = await output(['check', '--fail-on', 'low'], { 'src/a.ts': retry('prices'), 'src/b.ts': calls });
    expect(text.match(/^ {2}> /gm)).toHaveLength(3);
    expect(text).toMatch(/^src\/a.ts:2:3 {2}\w+ {2}require-jitter\n.+jitter/m);
    expect(text).toMatch(/^src\/a.ts:2:3 {2}low {2}require-backoff\n.+2 s.*\n {2}why .+\n {2}fix /m);
    expect(text).toContain('Details: npx --no-install fallacies explain require-jitter');
    expect(text).toContain('  also src/b.ts:4:29  `axios.delete` has no timeout.\n');
  });
});

describe('wrapping', () => {
  const files = { 'src/a.ts': retry('prices') };
  const narrow = { env: { COLUMNS: '50' }, terminal: true };
  const widest = (text: string): number =>
    Math.max(
      ...stripVTControlCharacters(text)
        .split('\n')
        .map(({ length }) => length),
    );

  it.each(['check --long', 'explain src/a.ts', 'explain --finding src/a.ts:2'])('fits %s to the terminal', async (command) => {
    const text = await output(command.split(' '), files, narrow);
    // What is meant to be copied stays on one line.
    expect(widest(text.replace(/^```ts[^]*?^```|^.*(?:npx --no-install|fallacies-ignore).*$/gm, ''))).toBeLessThanOrEqual(50);
    expect(text.replace(/\s+/g, ' ')).toMatch(/waits a fixed 2 s .+ up to a cap/);
  });

  it('keeps each part on one line in a pipe and with --quiet', async () => {
    const whole = /When many calls fail .* overload the service\./;
    expect(await output(['check'], files)).toMatch(whole);
    expect(await output(['check', '--quiet'], files, narrow)).toMatch(whole);
  });
});
