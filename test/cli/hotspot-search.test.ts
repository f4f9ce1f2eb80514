import path from 'node:path';
import { expect, it } from 'vitest';
import { placesProject } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

it.each(['--format sarif', '--format gitlab', '--quiet'])('check %s prints the same without a search for hotspots', async (flags) => {
  const root = placesProject();
  const { asked, ...output } = await fallacies(root, 'check', ...flags.split(' '));
  const searched = await fallacies(root, 'check', ...flags.split(' '), '--summary-file', path.join(scratch(), 'summary.md'));
  expect(asked?.hotspots).toBe(false);
  expect(output.stdout).toContain('src/orders.js');
  expect(searched).toMatchObject({ ...output, asked: { hotspots: true } });
});

it.each([
  ...['terminal', 'compact', 'json', 'github', 'md'].map((format) => `--format ${format}`),
  '--quiet --format json',
  '--quiet --show hotspots',
  '--format sarif --show risks',
])('check %s searches for hotspots', async (flags) => {
  const { asked } = await fallacies(placesProject(), 'check', ...flags.split(' '));
  expect(asked?.hotspots).toBe(true);
});
